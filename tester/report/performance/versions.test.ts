import type { Curve } from "./curve";
import { curveWith } from "./curves.fixture";
import { addVersion, type Version } from "./versions";

function versionsAfter(...tested: [program: string, ...curves: Curve[]][]): Version[] {
  return tested.reduce<Version[]>((versions, [program, ...curves], testedAtMs) => {
    // A program with a capital name passes.
    const verdicts = /[A-Z]/.test(program) ? { passed: ["t"], failed: [] } : { passed: [], failed: ["t"] };
    return addVersion(versions, { program, testedAtMs, curves, verdicts }, ["t"]);
  }, []);
}

const programsOf = (versions: readonly Version[]): string => versions.map(({ program }) => program).join("");
const tuned = (program: string, shortestMs: number): [string, Curve] => [
  program,
  curveWith(shortestMs, 2 * shortestMs),
];

test("the last five versions stay, the latest first", () => {
  expect(programsOf(versionsAfter(...[..."abcdef"].map((name, i) => tuned(name, 200 + 100 * i))))).toBe("fedcb");
});

test("a version keeps its series, and a new one takes that of the one that it replaces or pushes out", () => {
  const tested = [..."abcdef"].map((name, i) => tuned(name, 200 + 100 * i));
  const seriesOf = (versions: Version[]): string => versions.map(({ program, series }) => program + series).join(" ");
  expect(seriesOf(versionsAfter(...tested.slice(0, 3)))).toBe("c2 b1 a0");
  expect(seriesOf(versionsAfter(...tested, tested[2]))).toBe("c2 f0 e4 d3 b1");
});

test("an edit that leaves the failovers as they were adds no version", () => {
  expect(programsOf(versionsAfter(tuned("a", 300), tuned("b", 500), tuned("c", 300)))).toBe("cb");
});

test("versions with the same timers stay while there is room, and make way before an experiment does", () => {
  const edited = [..."cdef"].map((name, i): [string, Curve] => [name, curveWith(500 + i, 1_000)]);
  expect(programsOf(versionsAfter(tuned("a", 200), tuned("b", 300), ...edited))).toBe("fedba");
});

test("the two tests of one program, run one at a time, make one version", () => {
  const slow = curveWith(300, 600, { links: "slow" });
  expect(versionsAfter(tuned("a", 300), ["a", slow])).toMatchObject([{ curves: [slow, { links: "ordinary" }] }]);
});

test("the best version that passes outlasts faster ones that fail, and slower ones that pass", () => {
  const later = [..."bcdEFG"].map((name, i) => tuned(name, i < 3 ? 50 + 20 * i : 200 * i));
  expect(programsOf(versionsAfter(tuned("A", 300), ...later))).toBe("GFEdA");
});

test("an edit with the same failovers replaces the best version only if it passes too", () => {
  expect(programsOf(versionsAfter(tuned("A", 300), tuned("b", 300)))).toBe("bA");
  expect(programsOf(versionsAfter(tuned("A", 300), tuned("b", 300), tuned("C", 300)))).toBe("C");
});

test("the only version whose timers needed no advice stays", () => {
  const versions = [..."abcdefg"].reduce<Version[]>((all, program, i) => {
    const advice = i === 0 ? undefined : "Vary them more.";
    const curves = [curveWith(900 - 100 * i, 1_000)];
    return addVersion(all, { program, testedAtMs: i, curves, verdicts: { passed: ["t"], failed: [] }, advice }, ["t"]);
  }, []);
  expect(programsOf(versions)).toBe("gfeda");
});
