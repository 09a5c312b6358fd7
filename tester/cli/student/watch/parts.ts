/** The lab parts that `make watch` goes through, and what their latest results say. */
import { unique } from "../../../base/lists";
import { fullName, labsIn, type ListedScenario } from "../../../course/choose-tests";
import { allLabsAbout, defaultLabs, defaultProtocol, labNames, labPart, partsBelow } from "../../../course/registry";
import { chooseProtocol, labsFor } from "../../choose";
import { resolveProtocol } from "../../choose-protocol";
import { latestResults, type LatestResult } from "../../latest-results";
import { CurrentPrograms } from "../../student-suite/current-programs";
import { submissionFolder } from "../../submission";
import { selectTests, type TestOptions } from "../test";
import { detectEdition, labsInEdition } from "../../course-numbers";
import { isCounterexampleRun, loadSavedRuns } from "../../student-suite/saved-runs";
import type { RunName } from "../../../course/run-name";

export interface WatchedPart {
  lab: string;
  tests: readonly ListedScenario[];
}

/** A named protocol has its own lab parts, and another language has only those of the course's protocol. */
function labsOfSubmission({ impl, protocol }: TestOptions): readonly string[] {
  const requested = chooseProtocol(protocol);
  if (requested !== undefined) return labsFor(requested);
  const edition = detectEdition(impl);
  const all = edition === undefined ? labNames() : allLabsAbout(defaultProtocol());
  return labsInEdition(edition, unique([...defaultLabs(), ...all]));
}

/**
 * Returns the lab parts to watch, with their tests. A test without points is optional and mustn't block progress, so it
 * is left out unless the student selected only such tests.
 */
export function partsToWatch(what: readonly string[], options: TestOptions): WatchedPart[] {
  const labs = labsOfSubmission(options);
  const selected = selectTests(what.length > 0 ? what : labs, options);
  return unique([...labs, ...labsIn(selected)]).flatMap((lab) => {
    const tests = selected.filter((test) => test.lab === lab);
    const graded = tests.filter(({ points }) => points > 0);
    return tests.length === 0 ? [] : { lab, tests: graded.length > 0 ? graded : tests };
  });
}

export function programOf({ lab }: WatchedPart, options: TestOptions): { impl: string; protocol: string } {
  const protocol = resolveProtocol([lab], options);
  return { impl: submissionFolder(options, protocol), protocol };
}

function resultsOf(part: WatchedPart, options: TestOptions): LatestResult[] {
  const latest = latestResults(programOf(part, options).impl);
  return part.tests.flatMap((test) => latest[fullName(test)] ?? []);
}

function passesOf(part: WatchedPart, options: TestOptions): LatestResult[] {
  return resultsOf(part, options).filter(({ verdict }) => verdict === "pass");
}

export function savedRunsOf(part: WatchedPart, options: TestOptions): RunName[] {
  const { impl, protocol } = programOf(part, options);
  return loadSavedRuns(impl, part.tests, protocol);
}

/**
 * Whether the part passed when it last ran, which may have been with older code. Only a counterexample stays saved
 * after it passes, so any other saved run, such as a rehearsal's, was still failing then.
 */
function hasPassed(part: WatchedPart, options: TestOptions): boolean {
  return passesOf(part, options).length === part.tests.length && savedRunsOf(part, options).every(isCounterexampleRun);
}

export function isBuiltOn(lab: string, earlier: string, options: TestOptions): boolean {
  const protocol = resolveProtocol([lab], options);
  const reaches = (from: string): boolean =>
    partsBelow(from, protocol).some((each) => each === earlier || reaches(each));
  return reaches(lab);
}

/** Returns the first part that hasn't passed. A course may skip some, so one that the student began comes first. */
export function currentPart(parts: readonly WatchedPart[], options: TestOptions): WatchedPart {
  const unpassed = parts.filter((part) => !hasPassed(part, options));
  const ready = unpassed.filter(({ lab }) => !unpassed.some((earlier) => isBuiltOn(lab, earlier.lab, options)));
  const begun = ready.find((part) => resultsOf(part, options).some(({ verdict }) => verdict !== "not-started"));
  return begun ?? unpassed.at(0) ?? parts.at(-1)!;
}

/** Returns the parts that the current code hasn't passed, among those that `lab` needs or the student did earlier. */
export async function partsToRecheck(
  lab: string,
  parts: readonly WatchedPart[],
  options: TestOptions,
): Promise<WatchedPart[]> {
  const programs = new CurrentPrograms();
  const outdated: WatchedPart[] = [];
  const position = parts.findIndex((each) => each.lab === lab);
  const earlier = parts.filter(
    (each, i) => isBuiltOn(lab, each.lab, options) || (i < position && hasPassed(each, options)),
  );
  for (const part of earlier) {
    const { impl, protocol } = programOf(part, options);
    const { role } = labPart(part.lab);
    const isCurrent =
      hasPassed(part, options) && (await programs.haveRun(passesOf(part, options), impl, role, protocol));
    if (!isCurrent) outdated.push(part);
  }
  return outdated;
}
