/** The grade of a bug hunt: points for the fix, by the tests of the lab part, and for the rule, by what was planted. */
import { sumBy } from "../../base/sum";
import { sha256 } from "../../base/platform/sha256";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { counted } from "../../base/text/counted";
import { buildSync, type BuildOptions } from "esbuild";
import { labName } from "../../report/terminal/test-lines";
import { HUNT_FILE } from "../../run/gate/compile";
import { lookupAmong, withExactImports } from "../../submission/imports";
import { Sources } from "../../submission/sources";
import type { Exercise } from "./hunt-key";
import type { Grade, LabGrade, TestGrade } from "../result";
import { stage } from "../intake/staging";

/** What fix and rule are worth. */
export const HUNT_POINTS = { fix: 70, rule: 30 } as const;

/** A fix may change or add so many lines: more is another program. No bug of a hunt needs half of them. */
export const FIX_LINES_MAX = 20;

/** A program's lines as a compiler sees them: layout, comments and types don't count, nor do files that it doesn't import. */
function linesOf(program: Pick<BuildOptions, "entryPoints" | "stdin">): string[] {
  const { outputFiles } = buildSync({
    ...program,
    bundle: true,
    write: false,
    external: ["raftlab"],
    tsconfigRaw: "{}",
    format: "esm",
    target: "es2022",
    legalComments: "none",
    logLevel: "silent",
  });
  return outputFiles[0].text.split("\n").filter((line) => !/^\s*(\/\/.*)?$/.test(line));
}

/** The same for a submission. esbuild finds its files by itself here, so it gets a copy with exact imports. */
function linesIn(sources: Sources): string[] {
  const lookup = lookupAmong(sources.files);
  const exact = sources.files.map((file) => ({ name: file.name, text: withExactImports(file, lookup) }));
  const folder = mkdtempSync(join(tmpdir(), "raftlab-hunt-"));
  try {
    stage(exact, folder);
    return linesOf({ entryPoints: [join(folder, sources.named("raft.ts")!.name)] });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** How many lines of the program in `impl` weren't in `before`, or of those are gone, whichever is more. */
export function changedLines(before: string, impl: string): number {
  const old = linesOf({ stdin: { contents: before, loader: "ts" } });
  const now = linesIn(new Sources(impl));
  const left = new Map<string, number>();
  for (const line of old) left.set(line, (left.get(line) ?? 0) + 1);
  const kept = now.filter((line) => {
    const times = left.get(line) ?? 0;
    left.set(line, times - 1);
    return times > 0;
  });
  return Math.max(old.length, now.length) - kept.length;
}

/** What a student wrote between the quotes of `rule = "…"`; `undefined` for nothing. */
export function ruleIn(answer: string): string | undefined {
  const named = /\brule\b[^=;]*=\s*(["'`])(.*?)\1/.exec(answer)?.[2];
  const rule = named
    ?.trim()
    .toLowerCase()
    .replace(/[\s_]+/g, "-");
  return rule === "" ? undefined : rule;
}

function test(name: keyof typeof HUNT_POINTS, title: string, rest: Pick<TestGrade, "verdict" | "hash" | "note">) {
  const points = HUNT_POINTS[name];
  const seeds = rest.verdict === "pass" ? 1 : 0;
  return {
    scenario: name,
    title,
    points,
    earned: seeds * points,
    seedsPlanned: 1,
    seedsRun: 1,
    seedsPassed: seeds,
    ...rest,
  };
}

function gradeOfRule(answer: string, { rules, sin }: Exercise): TestGrade {
  const named = ruleIn(answer);
  const told = named === undefined ? `${HUNT_FILE} names no rule.` : `You named ${named}.`;
  const verdict = named !== undefined && rules.includes(named) ? "pass" : "fail";
  const note = verdict === "pass" ? told : `${told} The program broke ${rules[0]}: ${sin}`;
  return test("rule", "the rule that the program broke", { verdict, note, hash: sha256([named ?? ""]) });
}

/** Every test of the lab part must pass: a bug that is merely hidden shows in one of them. */
function gradeOfFix({ lab, tests }: LabGrade, changed: number): TestGrade {
  const lost = tests.filter(({ verdict }) => verdict !== "pass");
  const unknown = lost.every(({ verdict }) => verdict === "unknown") ? lost.at(0) : undefined;
  const title = `the fix: every test of Lab ${labName(lab)} passes`;
  const isAnother = changed > FIX_LINES_MAX;
  const verdict = isAnother ? "fail" : lost.length === 0 ? "pass" : unknown === undefined ? "fail" : "unknown";
  const note = isAnother
    ? `${counted(changed, "line")} differ from the program that you got, and at most ${FIX_LINES_MAX} may: this isn't a fix of that program.`
    : verdict === "fail"
      ? `${lost.length} of ${counted(tests.length, "test")} don't pass.`
      : undefined;
  return {
    ...test("fix", title, { verdict, note, hash: sha256([tests.map(({ hash }) => hash).join("\n")]) }),
    seedsPlanned: sumBy(tests, (each) => each.seedsPlanned),
    seedsRun: sumBy(tests, (each) => each.seedsRun),
    seedsPassed: sumBy(tests, (each) => each.seedsPassed),
    ...(verdict === "unknown" ? { reason: unknown?.reason } : {}),
    failure: isAnother ? undefined : lost.find(({ failure }) => failure !== undefined)?.failure,
  };
}

/** The student's answer about the rule: a file beside the program. */
function answerIn(impl: string): string {
  return new Sources(impl).named(HUNT_FILE)?.text ?? "";
}

function huntedLab(lab: LabGrade, exercise: Exercise | undefined, impl: string): LabGrade {
  const points = HUNT_POINTS.fix + HUNT_POINTS.rule;
  if (lab.status === "fault") return { ...lab, points };
  if (exercise === undefined) {
    const because = "Nobody of this name got a program in this hunt.";
    return { lab: lab.lab, status: "rejected", points, earned: 0, because, problems: [], tests: [] };
  }
  if (lab.status !== "graded") return { ...lab, points };
  const tests = [gradeOfFix(lab, changedLines(exercise.program, impl)), gradeOfRule(answerIn(impl), exercise)];
  return { ...lab, points, earned: sumBy(tests, (each) => each.earned), cap: undefined, tests };
}

/**
 * What a submission earns in a hunt.
 * @param graded its grade by the tests of the hunt's lab part alone
 * @param exercise what its student got; `undefined` for nothing
 * @param impl the folder with the submission's files
 */
export function huntGrade(graded: Grade, exercise: Exercise | undefined, impl: string): Grade {
  return { ...graded, labs: graded.labs.map((lab) => huntedLab(lab, exercise, impl)) };
}
