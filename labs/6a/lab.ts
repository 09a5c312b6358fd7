/** The definition of Lab 6A: its settings and tests. */
import { lab } from "raftlab/kit";
import { MEMBERSHIP_LAWS } from "../shared/members/laws";
import removeFollowers from "./scenarios/remove-followers";
import onlyVotersCount from "./scenarios/only-voters-count";
import addServers from "./scenarios/add-servers";
import newMajorityDecides from "./scenarios/new-majority-decides";
import followersSwitchAtOnce from "./scenarios/followers-switch-at-once";
import oneServerAtATime from "./scenarios/one-server-at-a-time";
import competingChanges from "./scenarios/competing-changes";
import changeInANewTerm from "./scenarios/change-in-a-new-term";
import overwrittenChange, { firstChange } from "./scenarios/overwritten-change";
import truncationAfterAChange from "./scenarios/truncation-after-a-change";
import restarts from "./scenarios/restarts";
import leaderRemovesItself from "./scenarios/leader-removes-itself";
import leaderOfTwo from "./scenarios/leader-of-two";
import unknownServers from "./scenarios/unknown-servers";
import removedServerRunsOn from "./scenarios/removed-server-runs-on";
import lateReplies from "./scenarios/late-replies";
import randomChanges from "./scenarios/random-changes";

export default lab({
  title: "membership changes",
  dependsOn: ["2c"],
  isElective: true,
  changesVoters: true,
  search: { mayStart: true, mayCrash: true },
  walks: { "random-changes": 8_000 },
  requires: ["change"],
  laws: MEMBERSHIP_LAWS,
  steps: [
    {
      title: "count only the voters",
      details:
        "Find the newest change in the log, also after a restart or a truncation. Use its voters for every election and every commit.",
      tests: ["remove-followers", "followers-switch-at-once"],
    },
    {
      title: "handle servers that leave and return",
      details:
        "Answer requests whatever your configuration says, but refuse requests for votes while there is a leader. Removed servers now keep running, and some are added again.",
      tests: ["removed-server-runs-on", "only-voters-count", "add-servers", "late-replies", "new-majority-decides"],
    },
    {
      title: "refuse unsafe changes",
      details: "`start` has three reasons to refuse a change.",
      tests: ["one-server-at-a-time", "competing-changes", "change-in-a-new-term"],
    },
    {
      title: "let a leader remove itself",
      details: "It should lead until the change is committed, and may even have to win another election.",
      tests: ["leader-removes-itself", "leader-of-two", "unknown-servers"],
    },
    {
      title: "check overwritten changes and restarts",
      details: "Check every place where the log changes.",
      tests: ["overwritten-change", "overwritten-first-change", "truncation-after-a-change", "restarts"],
    },
  ],
  scenarios: {
    "remove-followers": removeFollowers,
    "only-voters-count": onlyVotersCount,
    "add-servers": addServers,
    "new-majority-decides": newMajorityDecides,
    "followers-switch-at-once": followersSwitchAtOnce,
    "one-server-at-a-time": oneServerAtATime,
    "competing-changes": competingChanges,
    "change-in-a-new-term": changeInANewTerm,
    "overwritten-change": overwrittenChange,
    "truncation-after-a-change": truncationAfterAChange,
    restarts,
    "leader-removes-itself": leaderRemovesItself,
    "leader-of-two": leaderOfTwo,
    "unknown-servers": unknownServers,
    "removed-server-runs-on": removedServerRunsOn,
    "late-replies": lateReplies,
    "random-changes": randomChanges,
    "overwritten-first-change": firstChange,
  },
});
