/**
 * `raftlab submit-check`: shows a student which files the grader will accept, and whether each lab part can be graded.
 * It runs no tests.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { unique, without } from "../../base/lists";
import { git, listUntracked } from "../../base/platform/git";
import { counted } from "../../base/text/counted";
import { few } from "../../base/text/few";
import { line, padded, paragraph, shown, shownLine, type Shown } from "../../base/text/shown";
import { clickableLine } from "../../report/problems";
import { fitToWidth } from "../../report/terminal/wrap";
import { labName } from "../../report/terminal/test-lines";
import type { Paint } from "../../report/terminal/paint";
import { EXIT } from "../../run/outcome";
import type { Problem } from "../../run/result";
import { labNames } from "../../course/registry";
import { partsNamed } from "../../course/choose-tests";
import { checkSubmission, chooseProtocol, labsFor } from "../choose";
import { resolveProtocol } from "../choose-protocol";
import { studentsFiles } from "../../submission/languages";
import { starterFor } from "../submission";
import { writeJson } from "../output";
import { rehearsalOffer } from "../rehearsal-offer";
import { paintOfOutput, print, say, widthOfOutput } from "../say";
import { checkAcceptance, type AcceptanceReport, type PartAcceptance } from "./submit-check/acceptance";
import { hashOf, shortHash, type Submission } from "../../grade/candidate/submission";
import { submitCommit } from "./submit-check/push";

/** The raw command-line options of `raftlab submit-check`. */
interface SubmitCheckOptions {
  impl: string;
  protocol?: string;
  json?: string;
  /** Set by `make submit-2a`, which names one lab or lab part. */
  push?: boolean;
}

/** The maximum number of lines per section. A file in another language can have thousands of errors. */
const SHOWN_MAX = 20;

function section(heading: Shown, lines: readonly Shown[]): Shown[] {
  return lines.length === 0 ? [] : [heading, ...few(lines, SHOWN_MAX).map((each) => line`  ${each}`), line``];
}

/**
 * Returns the submission with the course's own tester files listed as ignored. The hash still covers them, as a grade's
 * does.
 */
function buildListing({ files: all, ignored, ...rest }: Submission): Submission & { hash: string } {
  const files = studentsFiles(all);
  const testers = without(all, files).map(({ name }) => `${name} (a course file: only your additions are used)`);
  return { ...rest, files, ignored: [...ignored, ...testers], hash: hashOf(all) };
}

function filesText(submission: Submission): Shown[] {
  const { files, ignored, notes, hash } = buildListing(submission);
  const column = Math.max(24, ...files.map(({ name }) => name.length));
  const fileLines = files.map(
    ({ name, text }) => line`${padded(shownLine(name), column)} ${counted(Buffer.byteLength(text), "byte")}`,
  );
  return [
    ...section(line`Accepted files (hash ${shownLine(shortHash(hash))}):`, fileLines),
    ...section(line`Ignored files:`, ignored.map(shown)),
    ...notes.flatMap((note) => [shown(note), line``]),
  ];
}

/** Names the accepted files that a push would leave out, in a folder that git otherwise tracks. */
function describeIgnoredByGit({ files }: Submission, impl: string): Shown[] {
  const ignored = git(impl, "ls-files").output === "" ? [] : listUntracked(impl, "--ignored");
  const names = files.flatMap(({ name }) => (ignored.includes(name) ? shownLine(name) : []));
  return section(line`git ignores these files. To submit them, use git add --force:`, names);
}

/** Formats a problem as one line, with a clickable path unless the file is in a zip. */
function problemLine(problem: Problem, impl: string): Shown {
  const isThere = problem.file !== undefined && existsSync(join(impl, problem.file));
  return clickableLine(problem, isThere ? impl : undefined);
}

function partText({ lab, isGradable, problems, gaps }: PartAcceptance, impl: string, paint: Paint): Shown[] {
  const name = line`Lab ${labName(lab)}`;
  if (!isGradable) {
    const others = problems.length > 1 ? line` (and ${counted(problems.length - 1, "other error")})` : "";
    return [paint.bad(line`${name}  can't be graded: ${problemLine(problems[0], impl)}${others}`)];
  }
  if (gaps.length === 0) return [paint.good(line`${name}  can be graded`)];
  return [
    paint.doubt(line`${name}  can be graded, but you still have to write:`),
    ...gaps.map((gap) => line`          ${shown(gap.what)} (${shownLine(gap.file)}:${gap.line})`),
  ];
}

function formatReport({ submission, parts, warnings }: AcceptanceReport, impl: string, paint: Paint): Shown {
  const lineOf = (problem: Problem) => problemLine(problem, impl);
  const problems = unique(parts.flatMap((part) => part.problems.map(lineOf)));
  // A single error needs no section of its own, since it is shown below on each lab part's line.
  const errors = problems.length > 1 ? section(line`Errors:`, problems) : [];
  const warningLines = section(line`Warnings:`, warnings.map(lineOf));
  return paragraph([
    ...filesText(submission),
    ...describeIgnoredByGit(submission, impl),
    ...errors,
    ...warningLines,
    ...parts.flatMap((part) => partText(part, impl, paint)),
    line``,
  ]);
}

/** The format is described in docs/reference/json.md. */
function toJson({ submission, parts, warnings }: AcceptanceReport): object {
  const { files: acceptedFiles, ignored, notes, problem, hash } = buildListing(submission);
  const files = acceptedFiles.map(({ name, text }) => ({ name, bytes: Buffer.byteLength(text) }));
  return {
    format: "raftlab/submit-check/1",
    hash,
    files,
    ignored,
    notes,
    problem,
    parts,
    warnings,
  };
}

/** Runs `raftlab submit-check [labs…]`, and returns the exit code. */
export async function submitCheck(names: readonly string[], options: SubmitCheckOptions): Promise<number> {
  const named = names.flatMap(partsNamed);
  const protocol = chooseProtocol(options.protocol);
  const labs = names.length === 0 ? labsFor(protocol) : labNames().filter((lab) => named.includes(lab));
  const impl = checkSubmission(starterFor(options.impl, resolveProtocol(labs, options)));
  const check = async (path: string): Promise<AcceptanceReport> => {
    const report = await checkAcceptance(path, labs, protocol);
    print(fitToWidth(formatReport(report, path, paintOfOutput()), widthOfOutput()));
    return report;
  };
  const isGradable = ({ parts }: AcceptanceReport): boolean => parts.every((part) => part.isGradable);
  if (options.push) return submitCommit(names[0], impl, (zip) => check(zip).then(isGradable));
  const acceptance = await check(impl);
  const written = acceptance.parts
    .filter(({ isGradable, gaps }) => isGradable && gaps.length === 0)
    .map(({ lab }) => lab);
  if (written.length > 0) say(line`\nThis check runs no tests.\n${rehearsalOffer(written, impl, protocol)}`);
  writeJson(options.json, toJson(acceptance));
  return isGradable(acceptance) ? EXIT.pass : EXIT.fail;
}
