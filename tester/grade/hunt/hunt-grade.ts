/**
 * Grades a bug hunt, an exercise in which each student gets a Raft with a planted bug, fixes it, and names the Raft
 * rule that it broke. The fix must pass the lab part's tests, and the named rule must match the planted bug.
 */
import { removeAll } from "../../base/disk";
import { counted } from "../../base/text/counted";
import { indexBy } from "../../base/index-by";
import { sha256 } from "../../base/platform/sha256";
import { sumBy } from "../../base/sum";
import { join } from "node:path";
import { makeScratchFolder } from "../../base/platform/scratch-folder";
import { buildSync, transformSync, type BuildOptions } from "esbuild";
import { labName } from "../../report/terminal/test-lines";
import { HUNT_FILE } from "../../run/gate/compile";
import { NODE_SPECIFIERS } from "../../engine/runtime/node-modules/names";
import { createLookup, withExactImports } from "../../submission/imports";
import { Sources } from "../../submission/sources";
import { type Exercise, assignExercises, huntIdOf, rosterFromKey, readHuntKey } from "./hunt-key";
import type { Grade, LabGrade, TestGrade } from "../result";
import { stageFiles } from "../candidate/stage";
import { scoreLab } from "../execute/unit";
import { earnedBySeeds } from "../../score/test-score";
import type { StagedSubmission } from "../candidate/staged-submission";
import type { HandedIn } from "../intake/handed-in";
import type { Enrollment, Roster } from "../roster/roster";
import { matchSubmission } from "../students/match/owners";

export const HUNT_POINTS = { fix: 70, rule: 30 } as const;

/** The maximum number of lines that a fix may change or add. No planted bug needs even half as many. */
export const FIX_LINES_MAX = 20;

/** Returns a program's compiled lines, so that layout, comments, types and unused files don't count. */
function compileToLines(program: Pick<BuildOptions, "entryPoints" | "stdin">): string[] {
  const { outputFiles } = buildSync({
    ...program,
    bundle: true,
    write: false,
    external: ["raftlab", ...NODE_SPECIFIERS],
    tsconfigRaw: "{}",
    format: "esm",
    target: "es2022",
    legalComments: "none",
    minifyWhitespace: true,
    logLevel: "silent",
  });
  // esbuild keeps the source's line breaks in calls and literals, so print the program again from a single line.
  return transformSync(outputFiles[0].text).code.trimEnd().split("\n");
}

/**
 * Returns a submission's compiled lines. It compiles a copy with exact import paths, so that esbuild can resolve them.
 */
function compileSubmissionToLines(sources: Sources): string[] {
  const lookup = createLookup(sources.files);
  const exact = sources.files.map((file) => ({ name: file.name, text: withExactImports(file, lookup) }));
  const folder = makeScratchFolder();
  try {
    stageFiles(exact, folder);
    return compileToLines({ entryPoints: [join(folder, sources.findByName("raft.ts")!.name)] });
  } finally {
    removeAll(folder);
  }
}

/**
 * Counts the lines of `before` that `impl` lacks, and those of `impl` that `before` lacks. Returns the larger number.
 *
 * Order is ignored. A diff would take all points of the fix from a student who moves a long method, and the limit only
 * has to keep out another program, which has other lines.
 */
export function countUnmatchedLines(before: string, impl: string): number {
  const old = compileToLines({ stdin: { contents: before, loader: "ts" } });
  const now = compileSubmissionToLines(new Sources(impl));
  const copies = Map.groupBy(old, String);
  // Each old line can match only one new line.
  const unchanged = now.filter((line) => copies.get(line)?.pop() !== undefined);
  return Math.max(old.length, now.length) - unchanged.length;
}

/** Returns the normalized name in `rule = "…"`, or undefined if the student left it empty. */
export function parseNamedRule(answer: string): string | undefined {
  const named = /\brule\b[^=;]*=\s*(["'`])(.*?)\1/.exec(answer)?.[2];
  const rule = named
    ?.trim()
    .toLowerCase()
    .replace(/[\s_]+/g, "-");
  return rule === "" ? undefined : rule;
}

function makeHuntTest(
  name: keyof typeof HUNT_POINTS,
  title: string,
  rest: Pick<TestGrade, "verdict" | "hash" | "note">,
) {
  const points = HUNT_POINTS[name];
  const seeds = { seedsPlanned: 1, seedsRun: 1, seedsPassed: rest.verdict === "pass" ? 1 : 0 };
  return { scenario: name, title, points, earned: earnedBySeeds({ points, ...seeds }), ...seeds, ...rest };
}

function gradeRule(answer: string, { rules, sin }: Exercise): TestGrade {
  const named = parseNamedRule(answer);
  const opening = named === undefined ? `${HUNT_FILE} doesn't name a rule.` : `You named ${named}.`;
  const verdict = named !== undefined && rules.includes(named) ? "pass" : "fail";
  const note = verdict === "pass" ? opening : `${opening} The program broke ${rules[0]}: ${sin}`;
  return makeHuntTest("rule", "the rule that the program broke", { verdict, note, hash: sha256([named ?? ""]) });
}

/** Every test of the lab part must pass, so that a change that only masks the bug fails. */
function gradeFix({ lab, tests }: LabGrade, changed: number): TestGrade {
  const notPassed = tests.filter(({ verdict }) => verdict !== "pass");
  const unknown = notPassed.every(({ verdict }) => verdict === "unknown") ? notPassed.at(0) : undefined;
  const title = `the fix: every test of Lab ${labName(lab)} passes`;
  const isRewrite = changed > FIX_LINES_MAX;
  const verdict = isRewrite ? "fail" : notPassed.length === 0 ? "pass" : unknown === undefined ? "fail" : "unknown";
  const note = isRewrite
    ? `${counted(changed, "line")} differ from the program that you were given. A fix may change at most ${FIX_LINES_MAX} lines.`
    : verdict === "fail"
      ? `${notPassed.length} of ${counted(tests.length, "test")} don't pass.`
      : undefined;
  return {
    ...makeHuntTest("fix", title, { verdict, note, hash: sha256([tests.map(({ hash }) => hash).join("\n")]) }),
    seedsPlanned: sumBy(tests, (each) => each.seedsPlanned),
    seedsRun: sumBy(tests, (each) => each.seedsRun),
    seedsPassed: sumBy(tests, (each) => each.seedsPassed),
    ...(verdict === "unknown" ? { reason: unknown?.reason } : {}),
    failure: isRewrite ? undefined : notPassed.find(({ failure, hidden }) => failure !== undefined && !hidden)?.failure,
  };
}

function gradeHuntLab(lab: LabGrade, exercise: Exercise | undefined, impl: string): LabGrade {
  const points = HUNT_POINTS.fix + HUNT_POINTS.rule;
  if (lab.status === "fault") return { ...lab, points };
  if (exercise === undefined) {
    const because = "No student with this name was given a program in this hunt.";
    return { lab: lab.lab, status: "rejected", points, earned: 0, because, problems: [], tests: [] };
  }
  if (lab.status !== "graded") return { ...lab, points };
  const answer = new Sources(impl).findByName(HUNT_FILE)?.text ?? "";
  const tests = [gradeFix(lab, countUnmatchedLines(exercise.program, impl)), gradeRule(answer, exercise)];
  const { thoroughness, hasOwnSeeds } = lab;
  // Any failed run, even an extra one, already fails the fix, so a hunt has no deductions.
  return {
    ...scoreLab(lab.lab, tests, false),
    ...(thoroughness && { thoroughness }),
    ...(hasOwnSeeds && { hasOwnSeeds }),
  };
}

/**
 * Returns a submission's grade in a hunt.
 *
 * @param graded its results on the tests of the hunt's lab part
 * @param exercise the student's exercise, or undefined if the student got none
 * @param impl the folder with the submission's files
 */
export function huntGrade(graded: Grade, exercise: Exercise | undefined, impl: string): Grade {
  return { ...graded, labs: graded.labs.map((lab) => gradeHuntLab(lab, exercise, impl)) };
}

/** What a bug hunt changes in a grading. */
export interface Hunt {
  /** The one lab part that is tested. */
  labs: string[];
  roster: Roster;
  /** A hash that identifies the answer key. */
  id: string;
  /** Turns the results of the tests into the hunt's grades. */
  judged: (
    tested: readonly Grade[],
    stagedSubmissions: readonly StagedSubmission[],
    handedIn: readonly HandedIn[],
    table?: Enrollment,
  ) => readonly Grade[];
}

/** @param file the hunt's key @throws UsageError */
export function loadHunt(file: string): Hunt {
  const key = readHuntKey(file);
  const roster = rosterFromKey(key);
  const gradeAll: Hunt["judged"] = (tested, stagedSubmissions, handedIn, table = roster) => {
    const authors = indexBy(handedIn, "name");
    const copies = indexBy(stagedSubmissions, "name");
    const exercises = assignExercises(table.students, key);
    return tested.map((grade) => {
      const { owners } = matchSubmission(table.directory, grade.submission, authors.get(grade.submission));
      const exercise = owners.length === 1 ? exercises.get(owners[0]) : undefined;
      return huntGrade(grade, exercise, copies.get(grade.submission)!.impl);
    });
  };
  return { labs: [key.lab], roster, id: huntIdOf(key), judged: gradeAll };
}
