/** The definition of Lab VR-1: its settings and tests. */
import { lab, withPoints } from "raftlab/kit";
import initialElection from "../2a/scenarios/initial-election";
import reElection from "../2a/scenarios/re-election";
import heartbeats from "../2a/scenarios/heartbeats";
import failovers from "../2a/scenarios/failovers";
import failoversOnSlowLinks from "../2a/scenarios/failovers-on-slow-links";
import basicAgreement from "../2b/scenarios/basic-agreement";
import rpcBytes from "../2b/scenarios/rpc-bytes";
import followerFailure from "../2b/scenarios/follower-failure";
import leaderFailure from "../2b/scenarios/leader-failure";
import disconnectedFollower from "../2b/scenarios/disconnected-follower";
import noMajority from "../2b/scenarios/no-majority";
import { concurrentStartsWithRefusals } from "../2b/scenarios/concurrent-starts";
import rejoinOfPartitionedLeader from "../2b/scenarios/rejoin-of-partitioned-leader";
import deposedInMidSentence from "../2b/scenarios/deposed-in-mid-sentence";
import backup from "../2b/scenarios/backup";
import rpcCount from "../2b/scenarios/rpc-count";
import loneServer from "../2b/scenarios/lone-server";
import evenCluster from "../2b/scenarios/even-cluster";
import burstAfterClog from "../2b/scenarios/burst-after-clog";
import pausedLeader from "../2b/scenarios/paused-leader";
import lossyNetwork from "../2b/scenarios/lossy-network";
import repeatedAndLateMessages from "../2b/scenarios/repeated-and-late-messages";
import oneWayCuts from "../2b/scenarios/one-way-cuts";
import randomFaults from "../2b/scenarios/random-faults";
import kill from "../2b/scenarios/kill";
import longerButOlderLog from "./scenarios/longer-but-older-log";
import nextPrimariesDown from "./scenarios/next-primaries-down";
import laggardBecomesPrimary from "./scenarios/laggard-becomes-primary";
import lateViewChanges from "./scenarios/late-view-changes";
import operationOfTheOldView from "./scenarios/operation-of-the-old-view";

export default lab({
  title: "normal operation, view changes",
  protocol: "vr",
  search: { mayStart: true, mayCrash: false },
  isAudited: true,
  continuationRounds: 2,
  walks: { "random-faults": 10_000 },
  gradePlan: {
    walks: 6,
    ends: ["log", "backlog", "kilobytes", "absence", "outage", "losses", "elections", "delay"],
    situations: 16,
  },
  requires: ["progress", "calm", "heartbeats", "kill"],
  gaps: ["starter/vr/replica.ts"],
  targetCpuMs: 40,
  teaches: {
    "normal-in-the-same-view": 2,
    "primary-by-turns": "build",
    "prepared-in-order": 3,
    "commit-needs-f-backups": "build",
    "prepare-sent-again": 4,
    "executed-in-order": "build",
    "commit-told-to-backups": "build",
    "start-keeps-its-word": "build",
    "silence-changes-the-view": 1,
    "old-view-is-over": 2,
    "start-view-change-first": "build",
    "majority-of-logs": "build",
    "best-log-wins": 5,
    "highest-commit-number": "build",
    "last-normal-view": 6,
    "start-view-adopted": 7,
    "new-primary-executes": "build",
    "state-transfer-catches-up": 7,
    "silent-when-killed": "build",
  },
  steps: [
    {
      title: "add the state and `getState`",
      details: "Let the primary of view 0 send `commit` messages while it is idle.",
      tests: ["initial-election"],
    },
    {
      title: "write `start` and `prepare`, and commit operations (§4.1)",
      details: "Most tests also need the next step.",
      tests: ["lone-server"],
    },
    { title: "add the view change (§4.2)", tests: ["heartbeats", "basic-agreement"] },
    { title: "add state transfer (§5.2)", tests: ["re-election", "disconnected-follower"] },
    { title: "deal with messages that are lost or late", tests: ["lossy-network", "late-view-changes"] },
    { title: "write `kill`", tests: ["kill"] },
  ],
  scenarios: {
    "initial-election": withPoints(2, initialElection),
    "re-election": withPoints(3, reElection),
    heartbeats: withPoints(3, heartbeats),
    "basic-agreement": withPoints(3, basicAgreement),
    "rpc-bytes": withPoints(2, rpcBytes),
    "follower-failure": withPoints(3, followerFailure),
    "leader-failure": withPoints(3, leaderFailure),
    "disconnected-follower": withPoints(3, disconnectedFollower),
    "no-majority": withPoints(3, noMajority),
    "concurrent-starts": withPoints(3, concurrentStartsWithRefusals),
    "rejoin-of-partitioned-leader": withPoints(4, rejoinOfPartitionedLeader),
    "deposed-in-mid-sentence": withPoints(4, deposedInMidSentence),
    backup: withPoints(4, backup),
    "rpc-count": withPoints(3, rpcCount),
    "lone-server": withPoints(2, loneServer),
    "even-cluster": withPoints(3, evenCluster),
    "longer-but-older-log": longerButOlderLog,
    "next-primaries-down": nextPrimariesDown,
    "laggard-becomes-primary": laggardBecomesPrimary,
    "late-view-changes": lateViewChanges,
    "operation-of-the-old-view": operationOfTheOldView,
    "burst-after-clog": withPoints(3, burstAfterClog),
    "paused-leader": withPoints(3, pausedLeader),
    "lossy-network": withPoints(4, lossyNetwork),
    "repeated-and-late-messages": withPoints(4, repeatedAndLateMessages),
    "one-way-cuts": withPoints(2, oneWayCuts),
    "random-faults": withPoints(5, randomFaults),
    kill: withPoints(2, kill),
    failovers: withPoints(2, failovers),
    "failovers-on-slow-links": withPoints(2, failoversOnSlowLinks),
  },
});
