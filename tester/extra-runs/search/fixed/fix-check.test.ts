import type { RunName } from "../../../course/run-name";
import type { RunReply } from "../../../run/child/child-messages";
import type { RunOutcome } from "../../../run/outcome";
import type { SuiteResult } from "../../../run/result";
import { outcomeWith, resultWith, suiteWith, VIOLATION } from "../../../run/result.fixture";
import { checkFix, type Programs } from "./fix-check";

const NAME: RunName = { lab: "2a", scenario: "s", seed: 7, edits: "" };
const LIST: RunName = { ...NAME, seed: 1, edits: "y3.0.1_x0" };
const counterexample = () => Promise.resolve(LIST);

/**
 * Returns the outcome of a run: the name of a violated law, a verdict, `skip` for a pass that skips a step, `harmless`
 * for a violation without harm, or `warned` for a pass with a warning.
 */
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
  if (end === "skip") return outcomeWith({ ...run, skippedSteps: 1 });
  if (end === "harmless")
    return outcomeWith({ ...run, verdict: "fail", violation: { ...VIOLATION, law: "a-law" }, harm: "none" });
  if (end === "warned")
    return outcomeWith({ ...run, warnings: [{ law: "a-law", text: "", token: "2a/other/19+g3.1v9" }] });
  const verdict = (["pass", "unknown", "not-started"] as const).find((each) => each === end);
  return outcomeWith({
    ...run,
    ...(verdict ? { verdict } : { verdict: "fail", violation: { ...VIOLATION, law: end } }),
  });
}

function ask(
  before: FakeOutcome | undefined,
  after: FakeOutcome,
  suite: Partial<SuiteResult> = {},
  more: Partial<Programs> = {},
) {
  const reply = (run: RunName, behaviour: FakeOutcome) => Promise.resolve({ outcome: outcomeOf(run, behaviour) });
  const test = (scenario: string) =>
    resultWith(Array.from({ length: 20 }, (_, i) => outcomeOf({ ...NAME, scenario, seed: i + 1 }, after)));
  return checkFix(NAME, {
    counterexample,
    before: before && ((run) => reply(run, before)),
    after: (run) => reply(run, after),
    labPart: () => Promise.resolve(suiteWith(["s", "other"].map(test), suite)),
    ...more,
  });
}

test("fixed: the run, its counterexample on a dozen seeds and the whole lab part pass", async () => {
  expect(await ask(always, never)).toMatchObject({ answer: "fixed", runs: 1 + 12 + 40, counterexample: LIST });
});

test("inconclusive if a step no longer applies", async () => {
  expect(await ask(always, ({ edits }) => (edits === "" ? "pass" : "skip"))).toMatchObject({ why: "steps skipped" });
});

test("inconclusive if the old code rarely fails the counterexample", async () => {
  expect(await ask(({ seed }) => (seed === 7 ? "a-law" : "pass"), never)).toMatchObject({ why: "by luck" });
});

test.each([
  ["own demand", { answer: "fixed", counterexample: undefined }],
  ["not repeated", { why: "none found" }],
] as const)("a failure without a counterexample (%s) gives %j", async (why, found) => {
  expect(await ask(always, never, {}, { counterexample: () => Promise.resolve(why) })).toMatchObject(found);
});

test("inconclusive if a rare failure can have no counterexample", async () => {
  const rarely: FakeOutcome = ({ seed }) => (seed === 7 ? "a-law" : "pass");
  const found = await ask(rarely, never, {}, { counterexample: () => Promise.resolve("own demand") });
  expect(found).toMatchObject({ why: "none found" });
});

test("fixed: fewer seeds if the runs are long", async () => {
  const long = (run: RunName, behaviour: FakeOutcome) =>
    Promise.resolve({ outcome: { ...outcomeOf(run, behaviour), stats: { ...outcomeWith({}).stats, events: 20_000 } } });
  const found = await checkFix(NAME, {
    counterexample,
    before: (run) => long(run, always),
    after: (run) => long(run, never),
    labPart: () => Promise.resolve(suiteWith([resultWith([outcomeOf(NAME, never)])])),
  });
  expect(found).toMatchObject({ answer: "fixed", runs: 1 + 8 + 1 });
});

test("masked: the run passes, and another audit of it fails", async () => {
  const fail = (edits: string) => Promise.resolve({ outcome: outcomeOf({ ...NAME, edits }, always) } as RunReply);
  const programs = { before: () => fail("a112.1-2"), after: () => fail("a29.2-1"), counterexample, labPart: jest.fn() };
  expect(await checkFix({ ...NAME, edits: "a112.1-2" }, programs)).toMatchObject({ answer: "masked" });
});

test("unchanged: the run fails as before", async () => {
  expect(await ask(always, always)).toMatchObject({ answer: "unchanged", runs: 1 });
});

test("masked: with another seed, the counterexample fails as it did with the old code", async () => {
  const found = await ask(
    ({ edits }) => (edits === "" ? "a-law" : "another-law"),
    ({ edits, seed }) => (edits !== "" && seed === 9 ? "another-law" : "pass"),
  );
  expect(found).toMatchObject({ answer: "masked", shows: { ...LIST, seed: 9 } });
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
  const throws = (what: string, text: string) => () => {
    const error = { kind: "other", text } as const;
    const violation = { ...VIOLATION, what: `${what} ${text}`, error, frames: ["at Log.at (log.ts:16:5)"] };
    return Promise.resolve({ outcome: outcomeWith({ ...NAME, verdict: "fail", violation }) } as RunReply);
  };
  const answerAfter = async (text: string) => {
    const before = throws("S0 has an unhandled rejection:", "Error: no entry");
    const labPart = () => Promise.resolve(suiteWith([resultWith([outcomeOf(NAME, never)])]));
    return (await checkFix(NAME, { counterexample, before, after: throws("S1 threw", text), labPart })).answer;
  };
  expect(await answerAfter("Error: no entry")).toBe("unchanged");
  expect(await answerAfter("Error: no snapshot")).toBe("broken elsewhere");
});

describe("a violation without harm", () => {
  const isOriginal = ({ scenario, seed, edits }: RunName) => scenario === "s" && seed === 7 && edits === "";
  const harmlessly =
    (otherwise: FakeOutcome): FakeOutcome =>
    (run) =>
      isOriginal(run) ? "harmless" : otherwise(run);

  test("is only a warning, as in a grade", async () => {
    const found = await ask(always, harmlessly(never));
    expect(found).toMatchObject({ answer: "warning", warned: expect.stringMatching(/\/7$/) });
    expect(found).not.toHaveProperty("shows");
  });

  test("isn't fixed while the lab part warns of the same law", async () => {
    expect(await ask(always, inOtherTest("warned"))).toMatchObject({ answer: "warning", warned: "2a/other/19+g3.1v9" });
  });

  test("is unchanged if the lab part still fails", async () => {
    expect(await ask(always, harmlessly(inOtherTest("a-law")))).toMatchObject({ answer: "unchanged" });
  });

  test("is unchanged if the follow-ups of its own seed repeat it", async () => {
    const programs: Programs = {
      counterexample,
      before: (run) => Promise.resolve({ outcome: outcomeOf(run, () => "harmless") }),
      after: (run) =>
        Promise.resolve({ outcome: outcomeOf(run, ({ edits }) => (edits === "" ? "a-law" : "harmless")) }),
      labPart: () => Promise.resolve(suiteWith([resultWith([outcomeOf(NAME, never)])])),
    };
    expect(await checkFix({ ...NAME, edits: "g3.1v9" }, programs)).toMatchObject({ answer: "unchanged" });
  });

  test("gives way to a failure of another law that costs points", async () => {
    const found = await ask(always, harmlessly(inOtherTest("b-law")));
    expect(found).toMatchObject({ answer: "masked", shows: { violation: { law: "b-law" } } });
  });

  test("of another law doesn't keep a fix from counting", async () => {
    expect(await ask(() => "b-law", harmlessly(never))).toMatchObject({ answer: "fixed" });
  });
});
