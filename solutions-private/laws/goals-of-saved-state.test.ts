/**
 * Tests the goals of Labs 2C and 2D. A goal is what a run must contain to have tested anything, such as a restart
 * between two requests for one vote.
 *
 * A story is a made-up run: clauses of a server, a verb and its arguments, such as "S0 accepts 1 x" (the command x, at
 * index 1). `VERBS` names the arguments. Each story reaches its goal, and misses it without any clause marked with "!".
 */
import * as logs from "../../labs/shared/goals/compacted-logs";
import * as crashes from "../../labs/shared/goals/crashes";
import * as votes from "../../labs/shared/goals/second-vote";
import * as inFlight from "../../labs/shared/goals/snapshots-in-flight";
import type { TraceEvent } from "../../tester/engine/trace/event";
import { runEvent } from "../../tester/engine/trace/run-event.fixture";
import type { Goal } from "../../tester/laws/goals/goal";
import { IndexedRun } from "../../tester/laws/goals/run-view";

const snapshotOf = (index: string): string => `entries 1 to ${index}: abcdef`;

/**
 * The events of each verb. A message is named by its sender and a digit, so that S1 sends messages 10, 11, and so on.
 */
const VERBS: Record<string, (...words: string[]) => object[]> = {
  enters: (term) => [{ kind: "state", term: +term, isLeader: false }],
  leads: (term) => [{ kind: "fire" }, { kind: "state", term: +term, isLeader: true }],
  accepts: (index, command, term = "1") => [
    { kind: "start", command: `"${command}"` },
    { kind: "started", index: +index, term: +term, isLeader: true },
  ],
  applies: (index, command) => [{ kind: "apply", index: +index, command: `"${command}"` }],
  sends: (call, text = "") => [{ kind: "fire" }, { kind: "send", call: +call, args: `"${text}"` }],
  ships: (call) => VERBS.sends(call, snapshotOf("1")),
  gets: (call, again) => [{ kind: "deliver", call: +call, from: +call[0], copy: again ? 1 : 0 }],
  compacts: (index) => [{ kind: "snapshot", index: +index, snapshot: snapshotOf(index) }],
  installs: (index) => [{ kind: "applySnapshot", index: +index }],
  saves: (index) => [{ kind: "save", snapshot: index && snapshotOf(index) }],
  restarts: (midway) => [{ kind: "crash", kept: midway ? 1 : 0, cut: 0 }, { kind: "boot" }],
};

function runOf(clauses: readonly string[]): IndexedRun {
  const events = clauses.flatMap((clause) => {
    const [server, verb, ...words] = clause.replace(/^!?S/, "").split(" ");
    return VERBS[verb](...words).map((event) => ({ ...event, server: +server }));
  });
  return new IndexedRun([runEvent(), ...events].map((event, n) => ({ ...event, n, atUs: 0 }) as TraceEvent));
}

/** S0 and S1 both run in term 2. In `VOTE`, S2 then elects S0, while the request of S1 is still under way. */
const STAND = "S0 enters 2, !S1 enters 2, S0 sends 01, S1 sends 11";
const VOTE = `${STAND}, !S2 gets 01, S2 enters 2, !S0 leads 2`;
const COMMIT = "S0 accepts 1 x, !S0 applies 1 x";
/** S0 sends its snapshot up to index 1, as message 09. */
const SHIP = "S0 compacts 1, S0 ships 09";

const STORIES: readonly [Goal, string][] = [
  [votes.voteInNewTerm, `${VOTE}, !S2 restarts, !S2 gets 11`],
  [votes.voteInKnownTerm, `!S2 enters 2, ${VOTE}, !S2 restarts, S2 gets 11`],
  [
    votes.voteAfterEntries,
    `S0 leads 1, S0 sends 02, S0 restarts, S2 enters 1, !S2 gets 02, ${VOTE}, !S2 restarts, S2 gets 11`,
  ],
  [votes.voteBeforeInterruptedSave, `${VOTE}, !S2 saves, !S2 restarts midway, S2 gets 11`],
  [votes.voteBeforeOwnSnapshot, `${VOTE}, !S2 compacts 1, !S2 restarts, S2 gets 11`],
  [votes.voteBeforeInstalledSnapshot, `${VOTE}, !S2 installs 1, S2 gets 11`],
  [votes.winnerIsAsked, `${VOTE}, !S0 restarts, !S0 gets 11`],
  [crashes.followerIsSoleHolder, `${COMMIT}, !S1 restarts, !S2 gets 11, !S2 applies 1 x`],
  [crashes.leaderIsSoleHolder, `${COMMIT}, !S0 restarts, !S2 gets 01, !S2 applies 1 x`],
  [crashes.replacementHasSoleHolder, `!S1 accepts 1 y, ${COMMIT}, S1 restarts, S2 gets 11, S2 applies 1 x`],
  [crashes.restartsWithOldTail, "S0 accepts 1 x, !S0 restarts, !S0 applies 1 y, S0 restarts"],
  [crashes.crashesWithinAnEvent, "S0 restarts, !S1 restarts midway"],
  [
    crashes.followerCrashesWhileSaving,
    "S0 leads 1, !S0 accepts 1 x, S0 sends 01 x, !S1 gets 01, !S1 saves, S1 restarts midway",
  ],
  [crashes.crashesInLeadersTerm, "!S0 leads 1, S0 sends 01, !S1 gets 01, !S1 enters 1, !S1 restarts"],
  [crashes.crashesAfterACandidate, "S0 sends 01, !S1 gets 01, !S1 restarts"],
  [crashes.requestOfAFormerLife, "S0 leads 1, S0 sends 01, !S0 restarts, !S1 enters 2, S1 gets 01"],
  [logs.emptyLogIsAsked, "S0 accepts 2 x, S1 compacts 1, !S1 compacts 2, S2 sends 21, !S1 gets 21"],
  [logs.emptyLogLeads, "S0 accepts 1 x, !S1 compacts 1, !S1 restarts, !S1 leads 2"],
  [logs.snapshotEndsInOlderTerm, "S0 accepts 1 x 1, !S1 accepts 2 y 2, !S1 compacts 1"],
  [logs.conflictFollowsSnapshot, "!S0 compacts 1, S0 accepts 2 x, S1 applies 2 y, !S0 applies 2 y"],
  [logs.snapshotEndsInOldTail, "!S0 accepts 1 x, !S0 accepts 2 x, S1 applies 1 y, !S0 installs 1, S1 applies 2 y"],
  [logs.snapshotIsPassedOn, "!S1 installs 1, !S1 leads 2, !S2 installs 1"],
  [logs.coveredEntryArrivesAgain, "S0 accepts 1 x, S0 sends 01 x, S1 gets 01, !S1 compacts 1, !S1 gets 01 again"],
  [logs.crashesWhileTaking, "!S0 compacts 1, !S0 saves 1, S0 restarts midway"],
  [logs.crashesWhileInstalling, "S0 compacts 1, S0 saves 1, !S0 saves 2, S0 restarts midway"],
  [
    inFlight.snapshotOfStoredEntries,
    `S0 accepts 1 x, S0 sends 01 x, S0 accepts 2 y, S0 sends 02 y, ${SHIP}, !S1 gets 01, !S1 gets 02, !S1 gets 09`,
  ],
  [inFlight.snapshotOfAppliedEntries, `${SHIP}, !S1 applies 1 x, !S1 gets 09`],
  [inFlight.outdatedSnapshot, `${SHIP}, S1 compacts 1, !S1 compacts 2, S1 gets 09`],
  [inFlight.snapshotOfFormerLeader, `${SHIP}, !S1 enters 2, S1 gets 09`],
  [inFlight.crashesAfterSnapshot, `${SHIP}, !S1 gets 09, !S1 restarts`],
  [inFlight.pieceOfAnOlderSnapshot, `${SHIP}, !S0 compacts 2, !S1 gets 09 again`],
  [
    inFlight.answerAfterNextSnapshot,
    "S0 leads 1, S0 compacts 1, !S1 installs 1, S1 sends 11, !S0 compacts 2, S0 gets 11",
  ],
];

test.each(STORIES.map(([goal, story]) => ({ ...goal, clauses: story.split(", ") })))(
  "$name",
  ({ isReached, clauses }) => {
    expect(isReached(runOf(clauses))).toBe(true);
    const needless = clauses.filter(
      (clause, i) => clause.startsWith("!") && isReached(runOf(clauses.filter((_, j) => j !== i))),
    );
    expect(needless).toEqual([]);
  },
);

test("a server isn't the sole holder of an entry if the leader reaches the third server too", () => {
  const story = `${COMMIT}, S1 restarts, S2 gets 01, S2 gets 11, S2 applies 1 x`;
  expect(crashes.followerIsSoleHolder.isReached(runOf(story.split(", ")))).toBe(false);
});

test("a candidate that has heard from the winner is no rival", () => {
  const story = `${VOTE}, S0 sends 02, S1 gets 02, S2 restarts, S2 gets 11`;
  expect(votes.voteInNewTerm.isReached(runOf(story.split(", ")))).toBe(false);
});
