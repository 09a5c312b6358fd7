import { electedByAMajority } from "./elected-by-a-majority";
import {
  boot,
  violationIn as findViolation,
  violationAmongFive,
  crash,
  crashMidTurn,
  END,
  fire,
  heard,
  stall,
  state,
  tell,
  type TimedEventData,
  wordsOf,
} from "../../../laws/made-trace.fixture";

const violationIn = (...events: TimedEventData[]): object | undefined =>
  wordsOf(findViolation(events, [electedByAMajority]));

const NOBODY = {
  law: "elected-by-a-majority",
  servers: [1],
  what: "S1 leads term 4, but no majority has elected it.",
  expected: "answers from at least 1 of the 2 other servers to S1's messages since it entered term 4",
  got: "none",
};

test("reports a server that becomes leader without votes, immediately or after a delay", () => {
  expect(violationIn(state(1, 4, true))).toEqual(NOBODY);
  expect(violationIn(state(1, 4, false), fire(1), state(1, 4, true))).toEqual(NOBODY);
});

test("replies from before the candidacy don't count as votes", () => {
  expect(violationIn(...heard(1, 0), ...heard(1, 2), fire(1), state(1, 4, false), fire(1), state(1, 4, true))).toEqual(
    NOBODY,
  );
});

test("a message from a server that doesn't know of the candidacy isn't a vote", () => {
  const [asks, arrives] = tell(0, 1);
  expect(violationIn(asks, fire(1), state(1, 4, false), arrives, state(1, 4, true))).toEqual(NOBODY);
});

test("a vote may arrive in a reply", () => {
  expect(violationIn(fire(1), state(1, 4, false), ...heard(1, 2), state(1, 4, true))).toBeUndefined();
});

test("a vote may arrive in a separate RPC or through a third server", () => {
  expect(violationIn(fire(1), state(1, 4, false), ...tell(1, 2), ...tell(2, 1), state(1, 4, true))).toBeUndefined();
  const around = [...tell(1, 2), ...tell(2, 0), ...tell(0, 1)];
  expect(violationIn(fire(1), state(1, 4, false), ...around, state(1, 4, true))).toBeUndefined();
});

test("a request sent in the turn that increments the term counts", () => {
  const [asks, ...answered] = heard(1, 2);
  expect(violationIn(fire(1), asks, state(1, 4, false), ...answered, state(1, 4, true))).toBeUndefined();
});

test("requests and later votes count even if a crash interrupted the start of the candidacy", () => {
  const cut: TimedEventData = { kind: "crash", server: 1, incarnation: 1, kept: 1, cut: 3 };
  const [asks, arrives] = tell(1, 2);
  expect(
    violationIn(fire(1), asks, cut, arrives, boot(1), state(1, 4, false), ...tell(2, 1), state(1, 4, true)),
  ).toBeUndefined();
});

test("a candidacy continues if the server restarts in the same term", () => {
  const stands = [fire(1), state(1, 4, false), ...tell(1, 2), crash(1), boot(1), state(1, 4, false)];
  expect(violationIn(...stands, ...tell(2, 1), state(1, 4, true))).toBeUndefined();
});

test("a leader needs a new election for the next term", () => {
  const first = [fire(1), state(1, 4, false), ...heard(1, 2), state(1, 4, true)];
  expect(violationIn(...first, fire(1), state(1, 5, true))).toMatchObject({
    what: "S1 leads term 5, but no majority has elected it.",
  });
});

describe("at the end of a run", () => {
  const comes = (server: number): TimedEventData => state(server, 4, false);
  const reign = (term: number, toS2: TimedEventData[]): TimedEventData[] => {
    return [fire(1), state(1, term, false), ...toS2, state(2, term, false), ...heard(1, 2), state(1, term, true)];
  };
  const byClock = (term: number): TimedEventData[] => reign(term, [fire(2)]);
  const byVote = (term: number): TimedEventData[] => reign(term, tell(1, 2));
  // Nobody votes in term 5, so the verdict depends on term 4.
  const elects = [...tell(2, 1), state(1, 4, true), ...byClock(5), END];

  test("a voter may occasionally increment its term without campaigning", () => {
    expect(violationIn(...byClock(1), END)).toBeUndefined();
    expect(violationIn(state(1, 0, false), ...byClock(4), END)).toBeUndefined();
    expect(violationIn(...byVote(2), ...byVote(3), ...byClock(4), ...byClock(5), END)).toBeUndefined();
  });

  test("reports a single term without an election if the servers start in it", () => {
    expect(violationIn(...byClock(2), ...byVote(3), END)).toMatchObject({
      what: expect.stringContaining("led term 2"),
    });
    expect(violationIn(...byVote(2), ...byClock(3), END)).toBeUndefined();
  });

  test("reports a leader whose voters usually enter terms on their own without requesting votes", () => {
    expect(violationIn(...byVote(3), ...byClock(4), ...byClock(5), END)).toEqual({
      law: "elected-by-a-majority",
      servers: [1],
      what: "S1 led term 4, but the other servers had entered that term on their own, without requesting votes.",
      expected: "at least 1 of the 2 other servers to have learned of term 4 or campaigned in it",
      got: "fewer",
    });
  });

  test("a server that requests votes, immediately or later, may still vote for another candidate", () => {
    const [asks] = tell(2, 0);
    expect(violationIn(fire(1), comes(1), fire(2), asks, comes(2), ...heard(1, 2), ...elects)).toBeUndefined();
    expect(violationIn(fire(1), comes(1), fire(2), comes(2), fire(2), asks, ...heard(1, 2), ...elects)).toBeUndefined();
  });

  test("a server that learned the term from any candidate can vote in it", () => {
    expect(violationIn(fire(1), comes(1), ...tell(1, 2), comes(2), ...elects)).toBeUndefined();
    const others = [fire(0), comes(0), ...tell(0, 2), comes(2)];
    expect(violationIn(...others, fire(1), comes(1), ...tell(1, 2), ...elects)).toBeUndefined();
  });

  test("a candidate that crashes before it has saved its term can vote in it", () => {
    const forgets = [fire(2), comes(2), crash(2), boot(2), state(2, 3, false)];
    expect(violationIn(...forgets, fire(1), comes(1), ...tell(1, 2), comes(2), ...elects)).toBeUndefined();
  });

  test("a crash may hide how a server entered its term and how others learned of it", () => {
    const cut: TimedEventData = { kind: "crash", server: 0, incarnation: 1, kept: 1, cut: 3 };
    const [asks, arrives] = tell(0, 2);
    expect(
      violationIn(fire(0), asks, cut, arrives, comes(2), fire(1), comes(1), ...tell(1, 2), ...elects),
    ).toBeUndefined();
    expect(violationIn(fire(1), comes(1), crash(2), boot(2), comes(2), ...tell(1, 2), ...elects)).toBeUndefined();
  });
});

test("a leader of five needs two votes besides its own", () => {
  const electedBy = (...voters: number[]) =>
    violationAmongFive(electedByAMajority, [
      state(1, 4, false),
      ...voters.flatMap((id) => heard(1, id)),
      state(1, 4, true),
    ]);
  expect(electedBy(2, 2)?.got).toBe("answers from S2");
  expect(electedBy(2, 4)).toBeUndefined();
});

test("a crash doesn't make earlier replies count for a later term", () => {
  expect(violationIn(state(1, 3, false), ...heard(1, 2), crash(1), boot(1), state(1, 4, true))).toEqual(NOBODY);
  expect(violationIn(crashMidTurn(1), boot(1), state(1, 3, false), ...heard(1, 2), state(1, 4, true))).toEqual(NOBODY);
});

test.each<[string, TimedEventData[]]>([
  ["nothing else happens", []],
  ["the voter restarts in that term", [crash(2), boot(2), state(2, 4, false)]],
  ["the voter crashes in mid-turn", [crashMidTurn(2), boot(2), state(2, 4, false)]],
  ["another server forgets the term", [crash(0), boot(0), state(0, 3, false)]],
])("two terms that the voter entered on its own are no elections if %s", (_, between) => {
  const enters = (term: number): TimedEventData[] => [fire(1), state(1, term, false), fire(2), state(2, term, false)];
  const wins = (term: number): TimedEventData[] => [...heard(1, 2), state(1, term, true)];
  expect(violationIn(...enters(4), ...between, ...wins(4), ...enters(5), ...wins(5), END)).toMatchObject({
    got: "fewer",
  });
});

test.each<[string, TimedEventData[]]>([
  ["the candidate, while S0 entered it silently", [state(0, 4, false), ...tell(1, 2)]],
  ["a turn that a crash cut short", [crashMidTurn(0), ...tell(0, 2)]],
])("a voter that never sends a request may learn the term from %s", (_, learns) => {
  const reign = (term: number, events: TimedEventData[]): TimedEventData[] => [
    fire(1),
    state(1, term, false),
    ...events,
    state(2, term, false),
    ...heard(1, 2),
    state(1, term, true),
  ];
  expect(violationIn(...reign(1, []), ...reign(4, learns), END)).toBeUndefined();
});

test("elections aren't judged after a stall, which may hide when a server entered its term", () => {
  expect(violationIn(stall(1), state(1, 4, true))).toBeUndefined();
});

test("votes for a forgotten term don't count for an earlier one", () => {
  expect(violationIn(state(1, 5, false), ...heard(1, 2), crash(1), boot(1), state(1, 4, true))).toEqual(NOBODY);
});

describe.each([
  [0, 2],
  [2, 0],
])("S%i, the only voter,", (voter, other) => {
  /** S1 leads terms 4 and 5. `before` gives the events just before the voter enters a term. */
  const reigns = (before: (term: number) => TimedEventData[]): TimedEventData[] =>
    [4, 5].flatMap((term) => [
      fire(1),
      state(1, term, false),
      ...before(term),
      state(voter, term, false),
      ...heard(1, voter),
      state(1, term, true),
    ]);

  test.each<[string, (term: number) => TimedEventData[]]>([
    ["learns from the candidate", (term) => [state(other, term, false), ...tell(1, voter)]],
    ["enters with a request", () => [fire(voter), ...tell(voter, other)]],
    ["restarts in", () => [crash(voter), boot(voter)]],
  ])("can vote in a term that it %s", (_, before) => {
    expect(violationIn(...reigns(before), END)).toBeUndefined();
  });

  test("can't vote in terms that it enters silently after an earlier restart", () => {
    expect(violationIn(boot(voter), state(voter, 3, false), ...reigns(() => [fire(voter)]), END)).toMatchObject({
      got: "fewer",
    });
  });
});
