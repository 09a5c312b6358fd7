import type { RunReply } from "../child/child-messages";
import type { RunOutcome } from "../outcome";
import { outcomeWith } from "../result.fixture";
import { Tally } from "./tally";

const TEST = { lab: "2a", name: "basic", title: "the basics", points: 5 };
const SEEDS = [11, 12, 13];
const ENDINGS = {
  pass: {},
  fail: { verdict: "fail" },
  todo: { verdict: "not-started" },
  unknown: { verdict: "unknown" },
  audit: { verdict: "fail", followUps: 1 },
} satisfies Record<string, Partial<RunOutcome>>;
type EndingName = keyof typeof ENDINGS;
type TallyOverrides = Partial<ConstructorParameters<typeof Tally>[2]>;

const PLAIN = { stopsAt: "lost points" } as const;

const tallyWith = (options: TallyOverrides = {}) => new Tally(TEST, { seeds: SEEDS }, { ...PLAIN, ...options });

function reply(position: number, ending: EndingName): RunReply {
  const seed = SEEDS[position];
  return { outcome: outcomeWith({ seed, ...ENDINGS[ending] }), trace: `trace ${seed}`, states: [] };
}

const ORDERS = ["012", "021", "102", "120", "201", "210"].map((order) => [...order].map(Number));

test.each<[EndingName[], TallyOverrides, string, number, number, number]>([
  [["pass", "pass", "pass"], {}, "pass", 5, 3, 11],
  [["pass", "fail", "fail"], {}, "fail", 2.5, 2, 12],
  [["pass", "todo", "fail"], {}, "not-started", 2.5, 2, 12],
  [["pass", "todo", "fail"], { stopsAt: "nothing" }, "fail", 1.67, 3, 13],
  [["pass", "unknown", "pass"], {}, "unknown", 3.33, 3, 12],
  [["pass", "audit", "pass"], {}, "fail", 5, 3, 12],
  [["audit", "fail", "pass"], {}, "fail", 2.5, 2, 12],
  [["pass", "audit", "fail"], { stopsAt: "any failure" }, "fail", 5, 2, 12],
  [["pass", "fail", "pass"], { stopsAt: "nothing" }, "fail", 3.33, 3, 12],
])("%j with %j gives one result, whichever run finishes first", (endings, options, verdict, earned, runs, seed) => {
  for (const order of ORDERS) {
    const tally = tallyWith(options);
    SEEDS.forEach(() => tally.take());
    for (const position of order) tally.recordReply(position, reply(position, endings[position]));
    const result = tally.result();
    expect(result).toMatchObject({ verdict, earned, isComplete: true, shown: { seed }, trace: `trace ${seed}` });
    expect(result.runs.map((run) => run.seed)).toEqual(SEEDS.slice(0, runs));
    expect(tally.total).toBe(runs);
  }
});

test("a canceled run, or a plan without seeds, earns nothing", () => {
  const tally = tallyWith();
  for (const position of SEEDS.keys())
    tally.recordReply(position, position === 1 ? undefined : reply(position, "pass"));
  expect(tally.result()).toMatchObject({ verdict: "unknown", earned: 3.33, isComplete: false, seedsPlanned: 3 });
  expect(new Tally(TEST, { seeds: [] }, PLAIN).result()).toMatchObject({
    verdict: "unknown",
    earned: 0,
  });
});

test("each seed is handed out once, even if it is taken early", () => {
  const tally = tallyWith();
  const taken = [
    tally.take(tally.positionOf(12)),
    tally.take(1),
    tally.take(),
    tally.take(0),
    tally.take(),
    tally.take(),
  ];
  expect(taken.map((each) => each?.seed)).toEqual([12, undefined, 11, undefined, 13, undefined]);
});

test("a test ends when no seed is left and no run is under way", async () => {
  const tally = new Tally(TEST, { seeds: [...SEEDS, 14] }, PLAIN);
  const hasEnded = () => Promise.race([tally.ended, "no"]).then((answer) => answer !== "no");
  for (let i = 0; i < 3; i++) tally.recordReply(tally.take()!.position, reply(0, "pass"));
  expect(await hasEnded()).toBe(false);
  tally.recordReply(tally.take()!.position, reply(0, "pass"));
  expect(await hasEnded()).toBe(true);
});

test("after a failure, a test waits for an earlier seed but starts no later one", () => {
  const tally = tallyWith();
  tally.end = jest.fn();
  tally.take();
  tally.recordReply(tally.take()!.position, reply(1, "fail"));
  expect(tally.take()).toBeUndefined();
  expect(tally.end).not.toHaveBeenCalled();
  tally.recordReply(0, reply(0, "pass"));
  expect(tally.end).toHaveBeenCalled();
});

test.each([
  ["ends at its number of seeds, although work is left", false, [12, 13]],
  ["ends when the test forgoes it", true, [12]],
])("a round of spare seeds %s", (_, forgoes, expected) => {
  const tally = new Tally(TEST, { seeds: [11], spares: [...SEEDS, 14] }, { ...PLAIN, takesSpares: true });
  const costly = reply(0, "pass");
  costly.outcome.stats = { ...costly.outcome.stats, events: 1_000_000 };
  tally.recordReply(tally.take()!.position, costly);
  tally.raiseSeedCount(3);
  if (forgoes) tally.forgoSpares();
  const taken = [];
  for (let next; (next = tally.take()); taken.push(next.seed))
    tally.recordReply(next.position, reply(next.position, "pass"));
  expect(taken).toEqual(expected);
});

test("a test whose extra runs were skipped says so", () => {
  const tally = tallyWith();
  tally.isUnaudited = true;
  for (const position of SEEDS.keys()) tally.recordReply(position, reply(position, "pass"));
  expect(tally.result().lacks).toBe("audits");
});

test("only the runs that count contribute their abstract states", () => {
  const tally = tallyWith({ notesAbstractStates: true });
  for (const id of [2, 1, 0])
    tally.recordReply(id, { ...reply(id, id === 1 ? "fail" : "pass"), abstractStates: [{ id }] } as RunReply);
  expect(tally.result().abstractStates).toEqual([[0], [1]]);
  expect(tallyWith().result().abstractStates).toBeUndefined();
});

test("a provisional result earns nothing", () => {
  const card = { lab: "2a", scenario: "basic", title: "the basics", points: 5 };
  expect(tallyWith().resultOf(reply(1, "fail"))).toMatchObject({
    ...card,
    verdict: "fail",
    earned: 0,
    isComplete: false,
  });
});

test("wall time counts overlapping runs once, and leaves out the gaps", () => {
  const tally = tallyWith();
  const now = jest.spyOn(performance, "now");
  const steps = { 10: "begin", 12: "begin", 15: "stop", 20: "stop", 100: "begin", 103: "stop" } as const;
  for (const [atMs, step] of Object.entries(steps)) {
    now.mockReturnValue(Number(atMs));
    tally[step]();
  }
  now.mockRestore();
  expect(tally.result().wallMs).toBe(13);
});

test("a test that made no run earns nothing", () => {
  expect(tallyWith({ notesAbstractStates: true }).result()).toMatchObject({
    verdict: "unknown",
    earned: 0,
    runs: [],
    abstractStates: [],
  });
});
