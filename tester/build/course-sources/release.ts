/**
 * Computes a release, the students' view of the course: only the released lab parts, with no mention of the hidden
 * tests.
 *
 * A handout or a site is built from this view, so secret code is never bundled, and nothing has to be cut out. Settings
 * are written from their values, because comments may name hidden tests. They reserve the sum of the hidden tests'
 * points, because each public test's share of the grade depends on which tests are graded.
 */
import { join, relative } from "node:path";
import type { Plugin } from "esbuild";
import { without } from "../../base/lists";
import { projectRoot } from "../../base/kit-root";
import { realPath } from "../../base/real-path";
import { sumBy } from "../../base/sum";
import { line, shownLine, type Shown } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { OMITTED_TESTS_KEY, everyTestOf, labNames, labPart, mainProtocol, scenariosOf } from "../../course/registry";
import { fullName, partsNamed, type ListedScenario } from "../../course/choose-tests";
import { courseSettings, type Settings } from "../../grade/settings";
import { baseProtocolOf } from "../../protocols/base-protocol";
import { protocolOf } from "../../protocols/protocols";
import type { TestSettings } from "../../settings";
import { findLabs, isSecret, type LabFiles } from "./lab-files";
import { listFiles } from "./list-files";
import { LAB_LIST, generateLabList, withTexts } from "./lab-list";
import { formatSettings } from "./settings-text";
import { filterByKey } from "../lock-part";

export interface Release {
  root: string;
  /** The released lab parts, in order. */
  labs: readonly string[];
  /** The files of the released lab parts, except hidden tests. */
  parts: readonly LabFiles[];
  /** The public tests of the released lab parts, as `lab/test`. */
  tests: readonly string[];
  /** The settings, restricted to the released lab parts and public tests. */
  settings: Settings;
  /** The students' versions of the files that list lab parts and tests, keyed by path. */
  texts: ReadonlyMap<string, string>;
  /** Makes esbuild bundle `texts` in place of the kit's files. */
  plugin: Plugin;
}

/**
 * Returns the lab parts that students get by default. An elective part about membership changes is released only if it
 * is named.
 */
export function defaultReleasedLabs(): string[] {
  return labNames().filter((lab) => !(labPart(lab).isElective && labPart(lab).changesVoters));
}

/** Returns the name of the protocol that students begin with in these lab parts. A dialect is still Raft. */
export function titleOfProtocol(labs: readonly string[]): string {
  const protocol = baseProtocolOf(mainProtocol(labs));
  return protocolOf(protocol).title ?? protocol;
}

/** Parses a list of lab parts such as `2a,2B` or `2`. Returns the usual ones if there is no list. @throws UsageError */
export function parseLabList(typed: string | undefined): string[] {
  if (typed === undefined) return defaultReleasedLabs();
  const names = typed.toLowerCase().match(/[^\s,]+/g);
  if (names === null) throw new UsageError("--labs needs a list of lab parts, such as 2a,2b.");
  return names.flatMap(partsNamed);
}

/**
 * Returns the lab parts that a command asks for. A release grows only on request.
 *
 * @param before those that the earlier release in `folder` has, if there is one
 * @throws UsageError
 */
export function chooseReleasedLabs(typed: string | undefined, before: string[] | undefined, folder: string): string[] {
  if (typed !== undefined || before === undefined) return parseLabList(typed);
  if (before.length === 0)
    throw new UsageError(`${folder} has none of this course's lab parts. Name some with --labs.`);
  return before;
}

/** Names a release's lab parts, and those that it adds to an earlier one. */
export function describeParts(labs: readonly string[], before: readonly string[] = []): Shown[] {
  const added = without(labs, before);
  return [
    line`Lab parts: ${shownLine(labs.join(", "))}.`,
    ...(before.length > 0 && added.length > 0 ? [line`New: ${shownLine(added.join(", "))}.`] : []),
  ];
}

/** A test that has been moved to `hidden/` since the last build is hidden too. */
function isHiddenIn({ hidden }: LabFiles, { name, isHidden }: ListedScenario): boolean {
  return isHidden ?? hidden.includes(name);
}

/** Returns the public tests of these parts, as `lab/test`. */
function publicTests(parts: readonly LabFiles[]): string[] {
  return parts.flatMap((part) =>
    everyTestOf(part.lab).flatMap((test) => (isHiddenIn(part, test) ? [] : fullName(test))),
  );
}

/**
 * Returns the students' settings. They reserve the points of the hidden tests, so the public ones have the grader's
 * points.
 */
function buildStudentSettings(parts: readonly LabFiles[], settings: Settings): Settings {
  const { bounds, raft, scope, tests, grading, playground } = settings;
  const labs = parts.map(({ lab }) => lab);
  const isReleased = (lab: string): boolean => labs.includes(lab);
  const publicSettings = publicTests(parts).flatMap((key) => (key in tests ? [[key, tests[key]] as const] : []));
  const reserved = parts.flatMap((part) => {
    const hidden = scenariosOf(part.lab).filter((test) => isHiddenIn(part, test));
    const points = sumBy(hidden, (test) => test.points);
    return hidden.length === 0 ? [] : [[`${part.lab}/${OMITTED_TESTS_KEY}`, { points }] as const];
  });
  const late = { ...grading.late, due: filterByKey(grading.late.due, isReleased) };
  return {
    bounds,
    raft,
    scope,
    tests: Object.fromEntries<TestSettings>([...publicSettings, ...reserved]),
    grading: { ...grading, labs: filterByKey(grading.labs, isReleased), late },
    playground,
  };
}

/** A course's kit has copies of the course's files, so only the course itself shows where a symlink leads. */
function checkNoLinkIsSecret(course: string): void {
  const paths = ["labs", "starter"].flatMap((folder) => listFiles(course, folder)).filter((path) => !isSecret(path));
  for (const path of paths) {
    const target = relative(realPath(course), realPath(join(course, path)));
    if (isSecret(target))
      throw new UsageError(`${path} is a link to ${target}, but students don't get the files in hidden/. Remove it.`);
  }
}

/** Returns the part of the kit in `root` that students get. @throws UsageError if the settings are invalid */
export function buildRelease(root: string, released: readonly string[] = labNames()): Release {
  checkNoLinkIsSecret(projectRoot());
  const parts = findLabs(root).filter(({ lab }) => released.includes(lab));
  const settings = buildStudentSettings(parts, courseSettings());
  const publicParts = parts.map((part) => ({ ...part, hidden: [] }));
  const texts = new Map([
    [LAB_LIST, generateLabList(publicParts)],
    ["raftlab.config.ts", formatSettings(settings)],
  ]);
  return {
    root,
    labs: parts.map(({ lab }) => lab),
    parts: publicParts,
    tests: publicTests(parts),
    settings,
    texts,
    plugin: withTexts(root, texts),
  };
}
