/** The definition of Lab PX-2: its settings and tests. */
import { lab, worth } from "raftlab/kit";
import serversRestart from "../2c/scenarios/servers-restart";
import majoritiesTakeTurns from "../2c/scenarios/majorities-take-turns";
import partitionedPairCrashes from "../2c/scenarios/partitioned-pair-crashes";
import loneServer from "../2c/scenarios/lone-server";
import everyoneCrashes from "../2c/scenarios/everyone-crashes";
import bareMajorityCrashes from "../2c/scenarios/bare-majority-crashes";
import messagesOfAFormerLife from "../2c/scenarios/messages-of-a-former-life";
import crashAroundSave from "../2c/scenarios/crash-around-save";
import crashDuringElection from "../2c/scenarios/crash-during-election";
import unreliableAgreement from "../2c/scenarios/unreliable-agreement";
import reliableChurn from "../2c/scenarios/reliable-churn";
import unreliableChurn from "../2c/scenarios/unreliable-churn";
import randomFaults from "../2c/scenarios/random-faults";
import snapshotBasic from "../2d/scenarios/snapshot-basic";
import installAfterDisconnect from "../2d/scenarios/install-after-disconnect";
import installAfterCrash from "../2d/scenarios/install-after-crash";
import logStaysShort from "../2d/scenarios/log-stays-short";
import installedSnapshotOutlivesCrash from "../2d/scenarios/installed-snapshot-outlives-crash";
import crashAroundSnapshot from "../2d/scenarios/crash-around-snapshot";
import installUnreliableCrash from "../2d/scenarios/install-unreliable-crash";
import randomFaultsWithSnapshots from "../2d/scenarios/random-faults";
import forgottenSlots from "./scenarios/forgotten-slots";
import staleSnapshots from "../shared/stale-fetched-snapshots";
import promiseOutlivesCrash from "./scenarios/promise-outlives-crash";

export default lab({
  title: "crashes and forgotten slots",
  protocol: "px",
  standsOn: ["px-1"],
  search: { mayStart: true, mayCrash: true },
  isAudited: true,
  sequels: 2,
  walks: { "random-faults-with-snapshots": 9_000 },
  gaps: ["starter/px/replica.ts"],
  targetCpuMs: 60,
  teaches: { "saved-before-answered": 1, "forgotten-slots-are-in-a-snapshot": 5 },
  scenarios: {
    "servers-restart": worth(5, serversRestart),
    "majorities-take-turns": worth(4, majoritiesTakeTurns),
    "partitioned-pair-crashes": worth(4, partitionedPairCrashes),
    "lone-server": worth(2, loneServer),
    "everyone-crashes": worth(5, everyoneCrashes),
    "bare-majority-crashes": worth(4, bareMajorityCrashes),
    "promise-outlives-crash": promiseOutlivesCrash,
    "messages-of-a-former-life": worth(4, messagesOfAFormerLife),
    "crash-around-save": worth(5, crashAroundSave),
    "crash-during-election": worth(4, crashDuringElection),
    "unreliable-agreement": worth(4, unreliableAgreement),
    "reliable-churn": worth(4, reliableChurn),
    "unreliable-churn": worth(4, unreliableChurn),
    "random-faults": worth(7, randomFaults),
    "snapshot-basic": worth(4, snapshotBasic),
    "install-after-disconnect": worth(4, installAfterDisconnect),
    "install-after-crash": worth(4, installAfterCrash),
    "log-stays-short": worth(4, logStaysShort),
    "installed-snapshot-outlives-crash": worth(3, installedSnapshotOutlivesCrash),
    "forgotten-slots": forgottenSlots,
    "stale-snapshots": worth(3, staleSnapshots),
    "crash-around-snapshot": worth(3, crashAroundSnapshot),
    "install-unreliable-crash": worth(4, installUnreliableCrash),
    "random-faults-with-snapshots": worth(5, randomFaultsWithSnapshots),
  },
});
