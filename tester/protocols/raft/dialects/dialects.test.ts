import {
  apply,
  applySnapshot,
  boot,
  violationIn as findViolation,
  crash,
  crashMidTurn,
  stall,
  start,
  started,
  state,
  type TimedEventData,
  wordsOf,
} from "../../../laws/made-trace.fixture";
import { dialects } from "../../protocols";
import { byThrees } from "./by-threes";
import type { Dialect } from "./dialect";
import { noOps } from "./no-ops";
import { ownTerms } from "./own-terms";
import { renamed } from "./renamed";
import { tieBreaker } from "./tie-breaker";

/** Returns the violation of the dialect's changed rule in a trace. */
function violationIn({ laws, changed }: Dialect, ...events: TimedEventData[]): object | undefined {
  return wordsOf(
    findViolation(
      events,
      laws.filter(({ name }) => name === changed),
    ),
  );
}

test("every dialect has a name that starts with raft- and a README text", () => {
  for (const { name, readme } of dialects) {
    expect(name).toMatch(/^raft-/);
    expect(readme.length).toBeGreaterThan(0);
  }
});

describe("terms grow by three", () => {
  test("reports a term that isn't a multiple of three", () => {
    expect(violationIn(byThrees, state(1, 1, false))).toEqual({
      law: "terms-grow-by-three",
      servers: [1],
      expected: "a multiple of 3",
      got: "term 1",
      what: "S1 is in term 1, but in this course terms grow by three.",
    });
  });

  test("reports a skipped term", () => {
    expect(violationIn(byThrees, state(1, 3, false), state(2, 9, false))).toMatchObject({
      expected: "term 6, because the highest term so far is 3",
    });
  });

  test("a lagging server may skip terms, and a crash may hide one", () => {
    const cut: TimedEventData = { kind: "crash", server: 1, incarnation: 1, kept: 1, cut: 2 };
    expect(violationIn(byThrees, state(1, 3, false), state(1, 6, true), state(2, 6, false))).toBeUndefined();
    expect(violationIn(byThrees, state(1, 3, false), cut, boot(1), state(2, 9, false))).toBeUndefined();
  });
});

test("a server may follow, but not lead, in a term that another server owns", () => {
  expect(violationIn(ownTerms, state(1, 4, true), state(0, 4, false))).toBeUndefined();
  expect(violationIn(ownTerms, state(1, 5, false), state(1, 5, true))).toEqual({
    law: "terms-have-owners",
    servers: [1],
    what: "S1 leads term 5, but in this course that term belongs to S2.",
    expected: "one of S1's terms (term % 3 = 1)",
    got: "term 5 (5 % 3 = 2)",
  });
});

describe("a leader begins its term with a no-op", () => {
  const takes = (server: number, index: number, term: number, command = `"c${index}"`): TimedEventData[] => [
    start(server, command),
    started(server, index, term),
  ];

  test("reports a command as the very first entry", () => {
    expect(violationIn(noOps, ...takes(0, 1, 1), apply(0, 1, '"c1"'))).toEqual({
      law: "terms-begin-with-a-no-op",
      servers: [0],
      expected: "a null command just before it",
      got: "nothing",
      what: 'S0 applies "c1" at index 1, the first command of term 1, but in this course a leader begins its term with a no-op.',
    });
  });

  test("reports a later term that begins with a command", () => {
    const first = [...takes(0, 2, 1), apply(1, 1, "null"), apply(1, 2, '"c2"')];
    expect(violationIn(noOps, ...first)).toBeUndefined();
    expect(violationIn(noOps, ...first, ...takes(1, 3, 2), apply(1, 3, '"c3"'))).toMatchObject({ got: '"c2"' });
    expect(violationIn(noOps, ...first, ...takes(1, 4, 2), apply(1, 3, "null"), apply(1, 4, '"c4"'))).toBeUndefined();
  });

  test("ignores a command that was accepted twice at one index or directly follows a snapshot", () => {
    const twice = [...takes(0, 3, 1, '"c"'), ...takes(1, 2, 2), ...takes(1, 3, 2, '"c"')];
    expect(violationIn(noOps, ...twice, apply(1, 1, "null"), apply(1, 2, "null"), apply(1, 3, '"c"'))).toBeUndefined();
    expect(violationIn(noOps, ...takes(0, 5, 1), applySnapshot(1, 4), apply(1, 5, '"c5"'))).toBeUndefined();
    expect(
      violationIn(noOps, ...takes(0, 5, 1), apply(1, 4, "1"), crash(1), boot(1), apply(1, 5, '"c5"')),
    ).toBeUndefined();
  });
});

test("the tie-breaker law reports only unmet demands on the half of the cluster with S0", () => {
  const unmet = (isTie?: true): TimedEventData => ({
    kind: "unmet",
    demand: "leader",
    servers: [0, 1],
    expected: "a leader of half of the cluster",
    isTie,
    got: "none",
  });
  expect(violationIn(tieBreaker, unmet())).toBeUndefined();
  expect(violationIn(tieBreaker, unmet(true))).toMatchObject({
    law: "server-0-breaks-ties",
    servers: [0, 1],
    what: "The half of the cluster that includes S0 elects no leader, but in this course it is a majority.",
  });
});

describe("messages use the course's names", () => {
  const send = (method: string, args: object): TimedEventData => ({
    kind: "send",
    server: 0,
    to: 1,
    call: 1,
    method,
    args: JSON.stringify(args),
  });
  const answer = (reply: object): TimedEventData => ({
    kind: "answer",
    server: 1,
    to: 0,
    call: 1,
    reply: JSON.stringify(reply),
  });

  test("checks method names, request fields and reply fields", () => {
    expect(violationIn(renamed, send("Raft.canvass", { epoch: 1 }), answer({ epoch: 1 }))).toBeUndefined();
    expect(violationIn(renamed, send("Raft.preVote", { epoch: 1 }), answer([]))).toBeUndefined();
    expect(violationIn(renamed, send("Raft.requestVote", { epoch: 1 }))).toEqual({
      law: "messages-have-their-names",
      servers: [0],
      expected: "canvass",
      got: "requestVote",
      what: "S0 calls requestVote, which is called canvass in this course.",
    });
    expect(violationIn(renamed, send("Raft.share", { term: 1 }))).toMatchObject({
      what: "S0 sends a message with a field term, which is called epoch in this course.",
    });
    expect(violationIn(renamed, answer({ term: 1, epoch: 1 }))).toMatchObject({ servers: [1], got: "term" });
  });
});

test("a dialect's law says that it is the course's own, and the README states its rule", () => {
  for (const { laws, changed, rule, readme } of dialects) {
    const { title, source, often } = laws.find(({ name }) => name === changed)!;
    expect([source, often]).toEqual(["specific to this course", expect.stringMatching(/^your code still/)]);
    const explanation = rule.replace(`${title}. `, "");
    expect(explanation).toMatch(/^[A-Z].*\.$/);
    expect(readme[0].replace).toContain(explanation);
    for (const { file, find, replace } of readme) expect(`${file}|${find}|${replace}`).toMatch(/\.md\|.+\|./);
  }
});

test("only a crash in mid-turn excuses a skipped multiple of three", () => {
  expect(violationIn(byThrees, crash(1), state(1, 6, false))).toMatchObject({ got: "term 6" });
  expect(violationIn(byThrees, crashMidTurn(1), crash(2), state(1, 6, false))).toBeUndefined();
});

test("only a command that certainly came first in its term needs a no-op", () => {
  const applied = (...events: TimedEventData[]) =>
    violationIn(noOps, start(0, "3"), apply(1, 2, "2"), ...events, apply(1, 3, "3"));
  expect(applied(started(0, 3, 1), started(0, 3, 2))).toMatchObject({ got: "2" });
  expect(applied(started(0, 2, 1, false), started(0, 3, 1))).toMatchObject({ got: "2" });
  expect(applied(started(0, 2, 1), started(0, 3, 1))).toBeUndefined();
  expect(applied(started(0, 2, 1), started(0, 3, 1), started(0, 3, 2))).toBeUndefined();
  expect(applied(started(0, 3, 1), applySnapshot(1, 2))).toBeUndefined();
});

test.each([
  ["request_votes", "canvass"],
  ["AppendEntries", "share"],
  ["installSnapshot", "refresh"],
])("%s must be called %s, but longer names and clerks are free", (name, expected) => {
  const calls = (method: string, server = 0, args = "null") =>
    violationIn(renamed, { kind: "send", server, to: 1, call: 1, method, args });
  expect(calls(name)).toMatchObject({ expected });
  expect([calls(`pre${name}`), calls(`${name}Reply`, 0, "1"), calls(name, 3)]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

test("the half with S0 must commit too", () => {
  const unmet: TimedEventData = { kind: "unmet", demand: "agreement", servers: [], expected: "", got: "", isTie: true };
  expect(violationIn(tieBreaker, unmet)).toMatchObject({ what: expect.stringContaining("commits nothing") });
});

test("a lagging server doesn't lower the next multiple of three", () => {
  expect(violationIn(byThrees, state(1, 3, false), state(2, 0, false), state(1, 6, false))).toBeUndefined();
});

test("a stall may hide a multiple of three", () => {
  expect(violationIn(byThrees, stall(1), state(1, 6, false))).toBeUndefined();
});

test("a server may not lead the term of a server with a lower number", () => {
  expect(violationIn(ownTerms, state(1, 3, true))).toMatchObject({ got: "term 3 (3 % 3 = 0)" });
});

test("reordered keys don't hide a missing no-op", () => {
  const events = [start(0, '{"c":3,"b":2,"a":1}'), started(0, 1, 1), apply(0, 1, '{"b":2,"a":1,"c":3}')];
  expect(violationIn(noOps, ...events)).toMatchObject({ got: "nothing" });
});

test.each<[string, TimedEventData[]]>([
  ["an empty object comes first", [apply(0, 1, "{}")]],
  ["another server restarts", [apply(0, 1, "1"), boot(1)]],
])("a no-op is still missing if %s", (_, before) => {
  expect(violationIn(noOps, start(0, "2"), started(0, 2, 1), ...before, apply(0, 2, "2"))).toMatchObject({
    servers: [0],
  });
});

test("a reply to a clerk may have a field named term", () => {
  expect(violationIn(renamed, { kind: "answer", server: 0, to: 3, call: 1, reply: '{"term":1}' })).toBeUndefined();
});
