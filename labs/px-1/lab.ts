/** The definition of Lab PX-1: its settings and tests. */
import { lab, withPoints } from "raftlab/kit";
import initialElection from "../2a/scenarios/initial-election";
import reElection from "../2a/scenarios/re-election";
import manyElections from "../2a/scenarios/many-elections";
import loneServer from "../2a/scenarios/lone-server";
import { duelInAnyOrder } from "../2a/scenarios/duelling-candidates";
import heartbeats from "../2a/scenarios/heartbeats";
import staleLeaders from "../2a/scenarios/stale-leaders";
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
import longLogToCatchUp from "../2b/scenarios/backup";
import rpcCount from "../2b/scenarios/rpc-count";
import anyJsonCommand from "../2b/scenarios/any-json-command";
import evenCluster from "../2b/scenarios/even-cluster";
import sevenServers from "../2b/scenarios/seven-servers";
import longAbsence from "../2b/scenarios/long-absence";
import pausedLeader from "../2b/scenarios/paused-leader";
import lossyNetwork from "../2b/scenarios/lossy-network";
import repeatedAndLateMessages from "../2b/scenarios/repeated-and-late-messages";
import oneWayCuts from "../2b/scenarios/one-way-cuts";
import randomFaults from "../2b/scenarios/random-faults";
import staleAppendReplies from "../2b/scenarios/stale-append-replies";
import kill from "../2b/scenarios/kill";
import holeAfterAChangeOfLeader from "./scenarios/hole-after-a-change-of-leader";
import highestBallotWins from "./scenarios/highest-ballot-wins";
import duel from "./scenarios/duel";
import lateProposals from "./scenarios/late-proposals";
import proposalOvertakesPrepare from "./scenarios/proposal-overtakes-prepare";
import answersToAnEarlierBallot from "./scenarios/answers-to-an-earlier-ballot";

export default lab({
  title: "ballots and slots",
  protocol: "px",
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
  gaps: ["starter/px/replica.ts"],
  targetCpuMs: 60,
  teaches: {
    "promise-only-higher-ballots": 2,
    "promise-tells-what-was-accepted": 1,
    "ballots-are-unique": "build",
    "majority-promises": "build",
    "highest-ballot-wins": 3,
    "holes-are-filled": 4,
    "leadership-is-sought": "build",
    "duels-end": 5,
    "pre-empted-leader-steps-down": 6,
    "accept-at-the-promise-or-above": 2,
    "one-command-for-ballot-and-slot": "build",
    "majority-decides": 6,
    "only-decided-is-applied": "build",
    "applied-once-in-order": "build",
    "proposals-are-driven-on": "build",
    "decisions-reach-everybody": 7,
    "start-keeps-its-word": "build",
    "messages-in-measure": "build",
    "silent-when-killed": "build",
  },
  steps: [
    {
      title: "add the state, `getState`, the timer and phase 1",
      details: "Let the leader send heartbeats.",
      tests: ["initial-election", "re-election"],
    },
    {
      title: "write `start` and phase 2",
      details: "Let every server apply what is decided.",
      tests: ["basic-agreement", "rpc-bytes"],
    },
    { title: "let a new leader finish its predecessors' slots", tests: ["leader-failure"] },
    {
      title: "write `decide`, so that a server can catch up",
      tests: ["disconnected-follower", "highest-ballot-wins", "hole-after-a-change-of-leader"],
    },
    { title: "write `kill`", tests: ["kill"] },
  ],
  scenarios: {
    "initial-election": withPoints(2, initialElection),
    "re-election": withPoints(3, reElection),
    "many-elections": withPoints(2, manyElections),
    "lone-server": withPoints(1, loneServer),
    "duelling-candidates": withPoints(3, duelInAnyOrder),
    heartbeats: withPoints(1, heartbeats),
    "stale-leaders": withPoints(3, staleLeaders),
    "basic-agreement": withPoints(1, basicAgreement),
    "rpc-bytes": withPoints(3, rpcBytes),
    "follower-failure": withPoints(3, followerFailure),
    "leader-failure": withPoints(3, leaderFailure),
    "disconnected-follower": withPoints(3, disconnectedFollower),
    "no-majority": withPoints(2, noMajority),
    "concurrent-starts": withPoints(3, concurrentStartsWithRefusals),
    "rejoin-of-partitioned-leader": withPoints(3, rejoinOfPartitionedLeader),
    "long-log-to-catch-up": withPoints(3, longLogToCatchUp),
    "rpc-count": withPoints(3, rpcCount),
    "any-json-command": withPoints(2, anyJsonCommand),
    "even-cluster": withPoints(3, evenCluster),
    "seven-servers": withPoints(1, sevenServers),
    "long-absence": withPoints(1, longAbsence),
    "hole-after-a-change-of-leader": holeAfterAChangeOfLeader,
    "highest-ballot-wins": highestBallotWins,
    duel,
    "late-proposals": lateProposals,
    "proposal-overtakes-prepare": proposalOvertakesPrepare,
    "answers-to-an-earlier-ballot": answersToAnEarlierBallot,
    "answers-to-a-former-leadership": withPoints(2, staleAppendReplies),
    "paused-leader": withPoints(3, pausedLeader),
    "lossy-network": withPoints(2, lossyNetwork),
    "repeated-and-late-messages": withPoints(3, repeatedAndLateMessages),
    "one-way-cuts": withPoints(3, oneWayCuts),
    "random-faults": withPoints(5, randomFaults),
    kill: withPoints(1, kill),
    failovers: withPoints(2, failovers),
    "failovers-on-slow-links": withPoints(2, failoversOnSlowLinks),
  },
});
