/** The definition of Lab 6B: its settings and tests. */
import { lab } from "raftlab/kit";
import { MEMBERSHIP_LAWS } from "../shared/members/laws";
import restartFromASnapshot from "./scenarios/restart-from-a-snapshot";
import votersFromASnapshot from "./scenarios/voters-from-a-snapshot";
import addedAfterASnapshot from "./scenarios/added-after-a-snapshot";
import snapshotBeforeAChange from "./scenarios/snapshot-before-a-change";
import snapshotReplacesAChange, { firstChange } from "./scenarios/snapshot-replaces-a-change";
import snapshotSentDuringAChange from "./scenarios/snapshot-sent-during-a-change";
import snapshotOfAStoredChange from "./scenarios/snapshot-of-a-stored-change";
import randomChanges from "./scenarios/random-changes";

export default lab({
  title: "members and snapshots",
  dependsOn: ["6a", "2d"],
  isElective: true,
  changesVoters: true,
  search: { mayStart: true, mayCrash: true },
  walks: { "random-changes": 8_000 },
  requires: ["change"],
  laws: MEMBERSHIP_LAWS,
  steps: [
    {
      title: "keep the voters with the snapshot",
      details: "The entry of the newest change may be dropped now. Save what replaces it, and read that back.",
      tests: ["restart-from-a-snapshot"],
    },
    {
      title: "send the voters with the snapshot",
      details: "Extend both sides of InstallSnapshot.",
      tests: ["voters-from-a-snapshot", "added-after-a-snapshot", "snapshot-of-a-stored-change"],
    },
    {
      title: "handle a snapshot while a change is open",
      details: "A server may take, send or receive a snapshot while its log has a change that will be overwritten.",
      tests: ["snapshot-before-a-change", "snapshot-replaces-a-change", "snapshot-sent-during-a-change"],
    },
  ],
  scenarios: {
    "restart-from-a-snapshot": restartFromASnapshot,
    "voters-from-a-snapshot": votersFromASnapshot,
    "added-after-a-snapshot": addedAfterASnapshot,
    "snapshot-before-a-change": snapshotBeforeAChange,
    "snapshot-replaces-a-change": snapshotReplacesAChange,
    "snapshot-sent-during-a-change": snapshotSentDuringAChange,
    "snapshot-of-a-stored-change": snapshotOfAStoredChange,
    "random-changes": randomChanges,
    "snapshot-replaces-the-first-change": firstChange,
  },
});
