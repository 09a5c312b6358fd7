/** The definition of Lab PX-2: its settings and tests. */
import { lab, withPoints } from "raftlab/kit";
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
  dependsOn: ["px-1"],
  search: { mayStart: true, mayCrash: true },
  isAudited: true,
  continuationRounds: 2,
  walks: { "random-faults-with-snapshots": 8_000 },
  gradePlan: { walks: 4, ends: ["backlog", "kilobytes", "restarts", "delay"], situations: 32 },
  requires: ["progress", "calm", "heartbeats", "kill", "short-log"],
  gaps: ["starter/px/replica.ts"],
  targetCpuMs: 60,
  teaches: { "saved-before-answered": 1, "forgotten-slots-are-in-a-snapshot": 5 },
  steps: [
    {
      title: "write `persist` and `readPersist`, and call `persist`",
      tests: ["servers-restart", "promise-outlives-crash"],
    },
    {
      title: "write `snapshot`, and send snapshots where needed",
      tests: ["snapshot-basic", "install-after-disconnect"],
    },
    { title: "check what happens if such a server tries to lead", tests: ["forgotten-slots"] },
  ],
  scenarios: {
    "servers-restart": withPoints(5, serversRestart),
    "majorities-take-turns": withPoints(4, majoritiesTakeTurns),
    "partitioned-pair-crashes": withPoints(4, partitionedPairCrashes),
    "lone-server": withPoints(2, loneServer),
    "everyone-crashes": withPoints(5, everyoneCrashes),
    "bare-majority-crashes": withPoints(4, bareMajorityCrashes),
    "promise-outlives-crash": promiseOutlivesCrash,
    "messages-of-a-former-life": withPoints(4, messagesOfAFormerLife),
    "crash-around-save": withPoints(5, crashAroundSave),
    "crash-during-election": withPoints(4, crashDuringElection),
    "unreliable-agreement": withPoints(4, unreliableAgreement),
    "reliable-churn": withPoints(4, reliableChurn),
    "unreliable-churn": withPoints(4, unreliableChurn),
    "random-faults": withPoints(7, randomFaults),
    "snapshot-basic": withPoints(4, snapshotBasic),
    "install-after-disconnect": withPoints(4, installAfterDisconnect),
    "install-after-crash": withPoints(4, installAfterCrash),
    "log-stays-short": withPoints(4, logStaysShort),
    "installed-snapshot-outlives-crash": withPoints(3, installedSnapshotOutlivesCrash),
    "forgotten-slots": forgottenSlots,
    "stale-snapshots": withPoints(3, staleSnapshots),
    "crash-around-snapshot": withPoints(3, crashAroundSnapshot),
    "install-unreliable-crash": withPoints(4, installUnreliableCrash),
    "random-faults-with-snapshots": withPoints(5, randomFaultsWithSnapshots),
  },
});
