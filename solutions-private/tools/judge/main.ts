/**
 * `make mutate-judge`: plants faults in the code that decides a grade, and lists those that its direct tests miss.
 *
 * Each part is scored only on its own quick suites. The golden trace hashes don't count, because they show that a run
 * has changed, not that it is wrong.
 */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { sha256 } from "../../../tester/base/platform/sha256";
import { sumBy } from "../../../tester/base/sum";
import judge from "./parts.json";
import { EXIT } from "../../../tester/run/outcome";
import { say } from "../commands";
import { percentOf, scoreIn, type Report, type Score } from "./report";
import { REPORTS, runStryker, type Target } from "./stryker";

export type JudgePart = keyof typeof judge.parts;

export const JUDGE_PARTS = Object.keys(judge.parts) as JudgePart[];

export interface JudgeOptions {
  files?: string[];
  jobs: number;
  fresh?: boolean;
}

const REQUIRED_PERCENT = 90;

/** Only suites that take milliseconds count, so long searches and comparisons with a slow twin don't. */
const LEFT_OUT = /(\.e2e|\.slow|\.long|-twin)\.test\.ts$/;

function outputOf(program: string, ...args: readonly string[]): string {
  return execFileSync(program, args, { cwd: kitRoot(), encoding: "utf8", maxBuffer: Infinity });
}

function suitesOf(part: JudgePart): string[] {
  const globs = judge.parts[part].suites.map((glob) => `<rootDir>/${glob}.test.ts`);
  const jest = ["node_modules/jest/bin/jest.js", "--selectProjects=fast"];
  const paths = JSON.parse(
    outputOf(process.execPath, ...jest, "--listTests", "--json", "--testMatch", ...globs),
  ) as string[];
  return paths
    .filter((path) => !LEFT_OUT.test(path))
    .map((path) => relative(kitRoot(), path))
    .sort();
}

/** Returns a hash of the target and of the working tree, including uncommitted and new files. */
function inputsOf(target: Target): string {
  const added = outputOf("git", "ls-files", "-z", "--others", "--exclude-standard", "*.ts").split("\0").slice(0, -1);
  const texts = added.map((file) => readFileSync(join(kitRoot(), file), "utf8"));
  return sha256([
    JSON.stringify(target),
    outputOf("git", "rev-parse", "HEAD"),
    outputOf("git", "diff", "HEAD"),
    ...texts,
  ]);
}

/** Reuses the last report if nothing has changed since, so that an interrupted command resumes. */
function scoreOf(part: JudgePart, { files, jobs, fresh }: JudgeOptions): Score | undefined {
  const name = files === undefined ? part : `${part}-files`;
  const target = { name, sources: files ?? judge.parts[part].sources, suites: suitesOf(part) };
  const path = (extension: string): string => join(kitRoot(), REPORTS, `${name}.${extension}`);
  const inputs = inputsOf(target);
  if (fresh || !existsSync(path("hash")) || readFileSync(path("hash"), "utf8") !== inputs) {
    say(`Mutating ${part} ...`);
    rmSync(path("hash"), { force: true });
    if (!runStryker(target, jobs)) return undefined;
    writeFileSync(path("hash"), inputs);
  }
  const score = scoreIn(JSON.parse(readFileSync(path("json"), "utf8")) as Report);
  writeFileSync(path("txt"), score.survivors.map((line) => `${line}\n`).join(""));
  say(`${inWords(part, score)} Survivors: ${REPORTS}/${name}.txt`);
  return score;
}

function inWords(name: string, score: Score): string {
  const all = score.caught + score.survivors.length;
  return `${name}: caught ${score.caught} of ${all} (${percentOf(score).toFixed(1)} %).`;
}

export function mutateJudge(named: readonly JudgePart[], options: JudgeOptions): number {
  if (options.files !== undefined && named.length !== 1) {
    say("With --files, name the one part whose tests should run.");
    return EXIT.fail;
  }
  const scores: Score[] = [];
  for (const part of named.length > 0 ? named : JUDGE_PARTS) {
    const score = scoreOf(part, options);
    if (score === undefined) {
      say(`Stryker didn't finish ${part}, so there is no score.`);
      return EXIT.testerError;
    }
    scores.push(score);
  }
  const total = {
    caught: sumBy(scores, ({ caught }) => caught),
    survivors: scores.flatMap(({ survivors }) => survivors),
  };
  say(`${inWords("In all", total)} At least ${REQUIRED_PERCENT} % is required.`);
  return percentOf(total) >= REQUIRED_PERCENT ? EXIT.pass : EXIT.fail;
}
