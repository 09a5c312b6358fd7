/** The definition of Lab VR-2: its settings and tests. */
import { lab, withPoints } from "raftlab/kit";
import longAbsence from "../2b/scenarios/long-absence";
import serversRestart from "../2c/scenarios/servers-restart";
import majoritiesTakeTurns from "../2c/scenarios/majorities-take-turns";
import everyoneCrashes from "../2c/scenarios/everyone-crashes";
import crashAroundSave from "../2c/scenarios/crash-around-save";
import crashDuringElection from "../2c/scenarios/crash-during-election";
import messagesOfAFormerLife from "../2c/scenarios/messages-of-a-former-life";
import randomFaults from "../2c/scenarios/random-faults";
import reliableChurn from "../2c/scenarios/reliable-churn";
import unreliableChurn from "../2c/scenarios/unreliable-churn";
import snapshotBasic from "../2d/scenarios/snapshot-basic";
import installAfterDisconnect from "../2d/scenarios/install-after-disconnect";
import installUnreliable from "../2d/scenarios/install-unreliable";
import installAfterCrash from "../2d/scenarios/install-after-crash";
import installUnreliableCrash from "../2d/scenarios/install-unreliable-crash";
import leadersChangeMeanwhile from "../2d/scenarios/leaders-change-meanwhile";
import staleSnapshots from "../shared/stale-fetched-snapshots";
import randomFaultsWithSnapshots from "../2d/scenarios/random-faults";
import oneRemembersOneRecovers from "./scenarios/one-remembers-one-recovers";
import viewChangeDuringRecovery from "./scenarios/view-change-during-recovery";
import viewOutlivesACrash from "./scenarios/view-outlives-a-crash";
import logKeptUntilReplaced from "./scenarios/log-kept-until-replaced";
import majoritiesAtRandom from "./scenarios/majorities-at-random";
import checkpointInPlaceOfTheLog from "./scenarios/checkpoint-in-place-of-the-log";

export default lab({
  title: "recovery, state transfer, checkpoints",
  protocol: "vr",
  dependsOn: ["vr-1"],
  search: { mayStart: true, mayCrash: true },
  isAudited: true,
  continuationRounds: 2,
  walks: { "random-faults-with-snapshots": 8_000 },
  gradePlan: { walks: 4, ends: ["backlog", "kilobytes", "restarts", "delay"], situations: 32 },
  requires: ["progress", "calm", "heartbeats", "kill"],
  gaps: ["starter/vr/replica.ts"],
  targetCpuMs: 60,
  teaches: {
    "recovering-takes-no-part": 1,
    "recovery-hears-the-primary": 2,
    "recovery-ends": 3,
    "answered-in-status-normal": 1,
    "checkpoint-and-log-fit": 6,
    "view-outlives-a-crash": 4,
    "log-kept-until-replaced": 5,
  },
  steps: [
    { title: "write `recover`, and the handler that answers it", tests: ["servers-restart", "majorities-take-turns"] },
    { title: "fix the paper's two flaws", tests: ["view-outlives-a-crash", "log-kept-until-replaced"] },
    {
      title: "write `snapshot`, and send checkpoints where needed",
      tests: ["snapshot-basic", "install-after-disconnect", "checkpoint-in-place-of-the-log"],
    },
  ],
  scenarios: {
    "servers-restart": withPoints(4, serversRestart),
    "majorities-take-turns": withPoints(4, majoritiesTakeTurns),
    "everyone-crashes": withPoints(3, everyoneCrashes),
    "view-outlives-a-crash": viewOutlivesACrash,
    "one-remembers-one-recovers": oneRemembersOneRecovers,
    "view-change-during-recovery": viewChangeDuringRecovery,
    "log-kept-until-replaced": logKeptUntilReplaced,
    "crash-around-save": withPoints(3, crashAroundSave),
    "crash-during-election": withPoints(3, crashDuringElection),
    "messages-of-a-former-life": withPoints(3, messagesOfAFormerLife),
    "reliable-churn": withPoints(3, reliableChurn),
    "unreliable-churn": withPoints(4, unreliableChurn),
    "majorities-at-random": majoritiesAtRandom,
    "random-faults": withPoints(6, randomFaults),
    "long-absence": withPoints(2, longAbsence),
    "snapshot-basic": withPoints(3, snapshotBasic),
    "install-after-disconnect": withPoints(3, installAfterDisconnect),
    "checkpoint-in-place-of-the-log": checkpointInPlaceOfTheLog,
    "install-unreliable": withPoints(3, installUnreliable),
    "install-after-crash": withPoints(3, installAfterCrash),
    "install-unreliable-crash": withPoints(3, installUnreliableCrash),
    "leaders-change-meanwhile": withPoints(2, leadersChangeMeanwhile),
    "stale-snapshots": withPoints(2, staleSnapshots),
    "random-faults-with-snapshots": withPoints(4, randomFaultsWithSnapshots),
  },
});
