/** Nothing is saved in these runs, as in many programs before lab 2C. */
import { brokenRules } from "../diagnose";
import { TraceBuilder, type Terms } from "../trace-builder.fixture";

function append(stage: TraceBuilder, prev: [number, number], log: Terms, success = true): void {
  const call = stage.appendEntries(1, 0, 2, prev, log);
  stage.answer(call, { term: 2, success });
  stage.state(0, 2);
  stage.return(call);
}

/** S1 leads term 2. */
function led(): TraceBuilder {
  const stage = new TraceBuilder();
  stage.fire(1);
  stage.state(1, 2);
  const call = stage.requestVote(1, 0, 2);
  stage.answer(call, { term: 2, voteGranted: true });
  stage.state(0, 2);
  stage.return(call);
  stage.state(1, 2, "leader");
  return stage;
}

const told = (stage: TraceBuilder): string[] => brokenRules(stage.events).map(({ rule, what }) => `${rule}: ${what}`);

test("a server accepts entries after one that it can't have", () => {
  const stage = led();
  append(stage, [0, 0], [1, 2]);
  append(stage, [2, 2], [2]);
  expect(told(stage)).toEqual([]);
  append(stage, [5, 2], [2]);
  expect(told(stage)).toEqual([
    "previous-entry-checked: S0 answers success to S1 for entries after index 5 of term 2, where its log ends at index 3",
  ]);
});

test("entries that were never answered may have replaced others", () => {
  const stage = led();
  append(stage, [0, 0], [1, 1]);
  stage.appendEntries(1, 0, 2, [1, 1], [2]);
  append(stage, [2, 2], [2]);
  expect(told(stage)).toEqual([]);
});

test("a server has lost what it had confirmed, after a message that came late", () => {
  const stage = led();
  append(stage, [0, 0], [1, 2]);
  append(stage, [0, 0], [1]);
  append(stage, [2, 2], [], false);
  expect(told(stage)).toEqual([
    "matching-entries-kept: S0 has confirmed index 2, has then taken a message whose last entry is index 1, and refuses what S1 sends after index 2",
  ]);
});

test("a vote for a candidate whose log is older than what the voter has confirmed", () => {
  const vote = (lastLogIndex: number): TraceBuilder => {
    const stage = led();
    append(stage, [0, 0], [1, 2]);
    stage.appendEntries(1, 2, 2, [0, 0], [2, 2]);
    stage.fire(2);
    stage.state(2, 3);
    const call = stage.requestVote(2, 0, 3, lastLogIndex, 2);
    stage.answer(call, { term: 3, voteGranted: true });
    stage.state(0, 3);
    return stage;
  };
  expect(told(vote(2))).toEqual([]);
  expect(told(vote(1))).toEqual([
    "vote-for-up-to-date-logs: S0, whose log ends at index 2 (term 2), votes in term 3 for S2, whose log ends at index 1 (term 2)",
  ]);
});

test("a follower that refuses entries may remove the conflicting one before them at once", () => {
  const stage = led();
  append(stage, [0, 0], [1, 1, 1]);
  append(stage, [2, 2], [2], false);
  append(stage, [1, 1], [2]);
  expect(told(stage)).toEqual([]);
  append(stage, [0, 0], [1, 1]);
  const refused = led();
  append(refused, [0, 0], [1, 1, 1]);
  append(refused, [2, 2], [2], false);
  refused.appendEntries(1, 2, 2, [0, 0], [1]);
  refused.fire(2);
  refused.state(2, 3);
  const call = refused.requestVote(2, 0, 3, 1, 1);
  refused.answer(call, { term: 3, voteGranted: true });
  refused.state(0, 3);
  expect(told(refused)).toEqual([]);
});

test("an entry that a conflict should have removed may be there still: nothing is certain", () => {
  const stage = led();
  append(stage, [0, 0], [1, 1, 1]);
  append(stage, [0, 0], [2]);
  append(stage, [3, 1], [2]);
  expect(told(stage)).toEqual([]);
});
