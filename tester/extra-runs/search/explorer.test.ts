import { GivenUp } from "../../base/fault";
import type { Choice } from "../../run/choices";
import type { RunReply, RunRequest } from "../../run/child/child-messages";
import { outcomeWith, VIOLATION } from "../../run/result.fixture";
import { search } from "./search";
import { Explorer, type SearchSpace, type ExploredRuns } from "./explorer";

const BOUNDS: SearchSpace = { lab: "2b", servers: 3, seed: 1, deviations: 2, within: 10, random: 0, depth: 3 };

/** The tests call the edits f0 to f3 "a" to "d". */
const lettersOf = (edits: string): string => edits.replace(/f(\d)/g, (_, number: string) => "abcd"[Number(number)]);

/** Every run offers these choices. By default, two runs count as equivalent only if they have the same edits. */
const CHOICES = [0, 3, 3, 7].map((n, i): Choice => ({ n, edit: { kind: "retired", text: `f${i}` } }));

interface FakeWorld {
  bad?: (edits: string) => boolean;
  shapeOf?: (edits: string) => string;
  isDone?: (edits: string) => boolean;
  stopsAtFirst?: boolean;
  /** Controls the order in which concurrent runs finish. */
  ended?: (edits: string) => Promise<unknown>;
}

async function explore(
  world: FakeWorld,
  bounds = BOUNDS,
): Promise<{ ran: string[]; done: string[]; coverage: ExploredRuns }> {
  const ran: string[] = [];
  const { bad = () => false, shapeOf = (edits) => edits, isDone = () => false, stopsAtFirst = false } = world;
  const { ended = () => Promise.resolve() } = world;
  const run = async (request: RunRequest): Promise<RunReply> => {
    const edits = lettersOf(request.edits);
    ran.push(edits);
    await ended(edits);
    const failed = outcomeWith({ verdict: "fail", violation: VIOLATION, edits });
    const outcome = bad(edits) ? failed : outcomeWith({ edits });
    return { outcome, choices: { choices: CHOICES, shape: shapeOf(edits) } };
  };
  const done: string[] = [];
  const explorer = new Explorer(bounds, stopsAtFirst, {
    get: (edits) => (isDone(lettersOf(edits)) ? { edits } : undefined),
    add: ({ edits }) => void done.push(lettersOf(edits)),
  });
  await search(explorer.strategy(), { run });
  return { ran, done, coverage: explorer.coverage };
}

test("every set of at most two deviations is run once, in the order of the run", async () => {
  const { ran, coverage } = await explore({});
  const singles = ["a", "b", "c", "d"];
  const pairs = ["a,b", "a,c", "a,d", "b,c", "b,d", "c,b", "c,d"];
  expect(ran).toEqual(["", ...singles, ...pairs]);
  expect(coverage).toMatchObject({ runs: 12, alike: 0, found: [], unknown: 0 });
});

test("a bound of zero runs only the baseline, and a higher bound runs larger sets of deviations", async () => {
  expect((await explore({}, { ...BOUNDS, deviations: 0 })).ran).toEqual([""]);
  expect((await explore({}, { ...BOUNDS, deviations: 3 })).ran).toContain("a,b,d");
});

test("a schedule that shows nothing new is not extended", async () => {
  const { ran, coverage } = await explore({ shapeOf: (edits) => (edits === "b" ? "" : edits) });
  expect(ran.filter((edits) => edits.startsWith("b,"))).toEqual([]);
  expect(coverage.alike).toBe(1);
});

test("a failing schedule is reported and not extended, and can optionally stop the search", async () => {
  const bad = (edits: string): boolean => edits.startsWith("b") || edits === "c,d";
  const all = await explore({ bad });
  expect(all.coverage.found.map(({ edits }) => edits)).toEqual(["b", "c,d"]);
  expect(all.ran).not.toContain("b,d");
  // A resumed search repeats the schedules that start with c, because it must report their violation again.
  expect(all.done).toEqual(["a", "d"]);
  const first = await explore({ bad, stopsAtFirst: true });
  expect(first.coverage.found.map(({ edits }) => edits)).toEqual(["b"]);
  expect(first.done).toEqual([]);
});

test("the result doesn't depend on which run finishes first", async () => {
  const turns = async (count: number): Promise<void> => {
    for (let i = 0; i < count; i++) await Promise.resolve();
  };
  const bad = (edits: string): boolean => edits === "a" || edits === "d";
  // "b" and "c" are equivalent.
  const shapeOf = (edits: string): string => edits.replace("c", "b");
  const early = await explore({ bad, shapeOf });
  const late = await explore({ bad, shapeOf, ended: (edits) => turns(200 - edits.charCodeAt(0)) });
  expect(late.coverage.found.map(({ edits }) => edits)).toEqual(["a", "d"]);
  expect(late.ran).toEqual(early.ran);
});

test("previously searched schedules are skipped, and newly completed ones are reported", async () => {
  const { ran, done } = await explore({ isDone: (edits) => edits === "a" });
  expect(ran.filter((edits) => edits.startsWith("a,"))).toEqual([]);
  expect(done).toEqual(["b", "c", "d"]);
});

test("an interrupted group of schedules isn't marked as done", async () => {
  const { done } = await explore({
    ended: (edits) => (edits === "b,d" ? Promise.reject(new GivenUp()) : Promise.resolve()),
  });
  expect(done).toEqual(["a"]);
});

test("runs the requested number of random-priority schedules beyond the bound", async () => {
  const { ran } = await explore({}, { ...BOUNDS, deviations: 0, random: 3, within: 60 });
  expect(ran).toEqual(["", "p1.3.60", "p2.3.60", "p3.3.60"]);
});
