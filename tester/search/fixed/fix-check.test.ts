import type { RunName } from "../../course/run-name";
import type { RunReply } from "../../run/child/child-messages";
import type { RunOutcome } from "../../run/outcome";
import type { SuiteResult } from "../../run/result";
import { outcomeWith, resultWith, suiteWith, VIOLATION } from "../../run/result.fixture";
import { checkFix } from "./fix-check";

const NAME: RunName = { lab: "2a", scenario: "s", seed: 7, edits: "" };
const FAULTS = Array.from({ length: 60 }, (_, i) => ({ kind: "fault", range: [i + 1] }));

/** Returns the outcome of a run: the name of a violated law, or a verdict. */
type FakeOutcome = (run: RunName) => string;

const always: FakeOutcome = () => "a-law";
const never: FakeOutcome = () => "pass";
/** The failure appears only in another test of the lab part, on a late seed. */
const inOtherTest =
  (end: string): FakeOutcome =>
  ({ scenario, seed }) =>
    scenario === "other" && seed === 19 ? end : "pass";

function outcomeOf(run: RunName, behaviour: FakeOutcome): RunOutcome {
  const end = behaviour(run);
  const verdict = (["pass", "unknown", "not-started"] as const).find((each) => each === end);
  return outcomeWith({
    ...run,
    ...(verdict ? { verdict } : { verdict: "fail", violation: { ...VIOLATION, law: end } }),
  });
}

function ask(before: FakeOutcome | undefined, after: FakeOutcome, suite: Partial<SuiteResult> = {}) {
  const runSize = { dispensable: FAULTS, halvable: [] };
  const reply = (run: RunName, behaviour: FakeOutcome) =>
    Promise.resolve({ outcome: outcomeOf(run, behaviour), runSize } as unknown as RunReply);
  const test = (scenario: string) =>
    resultWith(Array.from({ length: 20 }, (_, i) => outcomeOf({ ...NAME, scenario, seed: i + 1 }, after)));
  return checkFix(NAME, undefined, {
    before: before && ((run) => reply(run, before)),
    after: (run) => reply(run, after),
    labPart: () => Promise.resolve(suiteWith(["s", "other"].map(test), suite)),
  });
}

test("fixed: the run, a hundred runs near it and the whole lab part pass, however rare the failure was", async () => {
  const once: FakeOutcome = ({ seed, edits }) => (seed === 7 && edits === "" ? "a-law" : "pass");
  expect(await ask(once, never)).toMatchObject({ answer: "fixed", runs: 1 + 100 + 40 });
});

test("fixed: fewer runs near it if they are long", async () => {
  const long = (run: RunName, behaviour: FakeOutcome) =>
    Promise.resolve({ outcome: { ...outcomeOf(run, behaviour), stats: { ...outcomeWith({}).stats, events: 20_000 } } });
  const found = await checkFix(NAME, undefined, {
    before: (run) => long(run, always),
    after: (run) => long(run, never),
    labPart: () => Promise.resolve(suiteWith([resultWith([outcomeOf(NAME, never)])])),
  });
  expect(found).toMatchObject({ answer: "fixed", runs: 1 + 8 + 1 });
});

test("masked: the run passes, and another audit of it fails", async () => {
  const fail = (edits: string) => Promise.resolve({ outcome: outcomeOf({ ...NAME, edits }, always) } as RunReply);
  const programs = { before: () => fail("a112.1-2"), after: () => fail("a29.2-1"), labPart: jest.fn() };
  expect(await checkFix({ ...NAME, edits: "a112.1-2" }, undefined, programs)).toMatchObject({ answer: "masked" });
});

test("unchanged: the run fails as before", async () => {
  expect(await ask(always, always)).toMatchObject({ answer: "unchanged", runs: 1 });
});

test("masked: a run near it still breaks the law", async () => {
  const found = await ask(always, ({ edits }) => (edits === "f2" ? "a-law" : "pass"));
  expect(found).toMatchObject({ answer: "masked", shows: { seed: 7, edits: "f2" } });
});

test("masked: another test of the lab part still breaks the law", async () => {
  expect(await ask(always, inOtherTest("a-law"))).toMatchObject({ answer: "masked", shows: { scenario: "other" } });
});

test("masked: even if the run itself now fails earlier on a different law", async () => {
  const after: FakeOutcome = (run) => (run.seed === 7 ? "another-law" : inOtherTest("a-law")(run));
  expect(await ask(always, after)).toMatchObject({ answer: "masked", now: { verdict: "fail" } });
});

test("broken elsewhere: another test breaks a different law", async () => {
  const found = await ask(always, inOtherTest("another-law"));
  expect(found).toMatchObject({ answer: "broken elsewhere", shows: { scenario: "other", seed: 19 } });
});

test.each(["unknown", "not-started"])("inconclusive if a run of the lab part is %s", async (verdict) => {
  expect(await ask(always, inOtherTest(verdict))).toMatchObject({ why: "not judged", run: { verdict } });
});

test("without the old code, a run that passes may never have failed, so it isn't called fixed", async () => {
  expect(await ask(undefined, never)).toMatchObject({ why: "no failure seen", run: { seed: 7 } });
});

test("without the old code, any failure may be the original one", async () => {
  expect(await ask(undefined, always)).toMatchObject({ answer: "unchanged" });
  expect(await ask(undefined, inOtherTest("a-law"))).toMatchObject({ answer: "masked", isSameCause: false });
});

test("inconclusive if the old code passes or the lab part was interrupted", async () => {
  expect(await ask(never, never)).toMatchObject({ why: "passed before" });
  expect(await ask(always, never, { isInterrupted: true })).toEqual({ why: "stopped" });
});

test("unchanged: an async function threw the error before, and a handler throws it now", async () => {
  const throws = (what: string) => () => {
    const violation = { ...VIOLATION, what, frames: ["at Log.at (log.ts:16:5)"] };
    return Promise.resolve({ outcome: outcomeWith({ ...NAME, verdict: "fail", violation }) } as RunReply);
  };
  const answerAfter = async (what: string) => {
    const before = throws("S0 has an unhandled rejection: Error: no entry");
    const labPart = () => Promise.resolve(suiteWith([resultWith([outcomeOf(NAME, never)])]));
    return (await checkFix(NAME, undefined, { before, after: throws(what), labPart })).answer;
  };
  expect(await answerAfter("S1 threw Error: no entry")).toBe("unchanged");
  expect(await answerAfter("S1 threw Error: no snapshot")).toBe("broken elsewhere");
});
