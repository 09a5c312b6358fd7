import {
  boot,
  violationIn,
  crash,
  crashMidTurn,
  stall,
  state,
  type TimedEventData,
  wordsOf,
} from "../../../laws/made-trace.fixture";
import { termsNeverGoBack } from "./terms-never-go-back";

const answer = (server: number, atMs: number): TimedEventData => ({
  kind: "answer",
  server,
  to: 0,
  call: 1,
  reply: "null",
  atMs,
});

const BACK = {
  law: "terms-never-go-back",
  servers: [2],
  what: "S2 goes back from term 5 to term 4.",
  expected: "a term of at least 5",
  got: "term 4",
};

test("reports a term that decreases", () => {
  expect(wordsOf(violationIn([state(2, 5, false), state(2, 4, false)], [termsNeverGoBack]))).toEqual(BACK);
});

test("a crash may lose a term that no other server has seen, however long the server has had it", () => {
  expect(violationIn([state(2, 5, false), crash(2), boot(2), state(2, 4, false)], [termsNeverGoBack])).toBeUndefined();
  expect(
    violationIn([state(2, 5, false), answer(2, 9_000), crash(2), boot(2), state(2, 4, false)], [termsNeverGoBack]),
  ).toBeUndefined();
});

let calls = 100;

/** A server replies to a request, and the reply arrives. */
function answers(server: number, reply: unknown): TimedEventData[] {
  const call = ++calls;
  const to = (server + 1) % 3;
  return [
    { kind: "send", server: to, to: server, call, method: "Raft.x", args: "null" },
    { kind: "deliver", server, from: to, call, copy: 0 },
    { kind: "answer", server, to, call, reply: JSON.stringify(reply) },
    { kind: "return", server: to, from: server, call },
  ];
}

const reveals = (...terms: number[]) => terms.flatMap((term) => [state(2, term, false), ...answers(2, { term })]);

describe("a term sent just before a crash", () => {
  const lives = (...events: TimedEventData[]): object | undefined => wordsOf(violationIn(events, [termsNeverGoBack]));
  const before = [state(2, 4, false), ...answers(2, { era: 4, ok: true }), state(2, 5, false)];
  const after = [crash(2), boot(2), state(2, 4, false)];

  test("must survive if a reply delivered it, under any field name", () => {
    expect(lives(...before, ...answers(2, { era: 5, ok: true }), ...after)).toEqual(BACK);
    const listed = [state(2, 4, false), ...answers(2, [4, 0]), state(2, 5, false), ...answers(2, [5, 0])];
    expect(lives(...listed, ...after)).toEqual(BACK);
  });

  test("must survive even if it was sent in the turn in which the server entered it", () => {
    const [asks, arrives, says, returns] = answers(2, { era: 5 });
    const turn = [{ ...says, atMs: 5_000 }, { ...state(2, 5, false), atMs: 5_000 }, returns];
    expect(lives(...before.slice(0, -1), asks, arrives, ...turn, ...after)).toEqual(BACK);
  });

  test("may be lost if the reply was dropped, had no term or had a different term", () => {
    const lost = answers(2, { era: 5 }).slice(0, -1);
    expect(lives(...before, ...lost, ...after)).toBeUndefined();
    expect(lives(...before, ...answers(2, null), ...after)).toBeUndefined();
    expect(lives(...before, ...answers(2, { era: 4 }), ...after)).toBeUndefined();
  });

  test("may be lost if the matching field doesn't always hold the term", () => {
    const counts = answers(1, { era: 7 });
    expect(lives(state(1, 3, false), ...counts, ...before, ...answers(2, { era: 5 }), ...after)).toBeUndefined();
    expect(lives(...before.slice(2), ...answers(2, { size: 5 }), ...after)).toBeUndefined();
  });
});

test("a term may stay the same, jump or be lower on another server", () => {
  expect(
    violationIn([state(2, 5, false), state(2, 5, true), state(2, 900, false), state(1, 3, false)], [termsNeverGoBack]),
  ).toBeUndefined();
});

test("a reply from a turn that a crash cut short reveals no term", () => {
  const cut = [...answers(2, { era: 5 }), crashMidTurn(2)].map((each) => ({ ...each, atMs: 900 }));
  const events = [
    state(2, 4, false),
    ...answers(2, { era: 4 }),
    state(2, 5, false),
    ...cut,
    boot(2),
    state(2, 4, false),
  ];
  expect(violationIn(events, [termsNeverGoBack])).toBeUndefined();
});

test("a server that has sent nothing may restart in term 0", () => {
  expect(violationIn([state(2, 1, false), crash(2), boot(2), state(2, 0, false)], [termsNeverGoBack])).toBeUndefined();
});

test.each<[string, TimedEventData[]]>([
  ["a stall", [stall(2)]],
  ["a restart that reports no state", [crash(2), boot(2)]],
])("a revealed term must survive a crash after %s", (_, between) => {
  expect(
    wordsOf(violationIn([...reveals(4, 5), ...between, crash(2), boot(2, 3), state(2, 4, false)], [termsNeverGoBack])),
  ).toEqual(BACK);
});

test("a term that must be saved stays required when a later one is lost", () => {
  const events = [...reveals(4, 5), state(2, 6, false), crash(2), boot(2)];
  expect(wordsOf(violationIn([...events, state(2, 4, false)], [termsNeverGoBack]))).toEqual(BACK);
  expect(violationIn([...events, state(2, 5, false)], [termsNeverGoBack])).toBeUndefined();
});

test.each([
  [4, undefined],
  [5, undefined],
  [0, "term 0"],
])("after a fall to term 4, a restart in term %i is a second bug only if it is lower still", (term, got) => {
  const fold: typeof termsNeverGoBack.fold = (...facts) => {
    const see = termsNeverGoBack.fold(...facts);
    return (event) => [see(event)].find((found) => found?.clause !== "lower-term");
  };
  const events = [...reveals(5, 6), state(2, 4, false), crash(2), boot(2), state(2, term, false)];
  expect(violationIn(events, [{ ...termsNeverGoBack, fold }])?.got).toBe(got);
});
