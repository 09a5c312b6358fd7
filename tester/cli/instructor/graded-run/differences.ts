/**
 * Compares the kit, the settings and the tool versions that a grading recorded with those on this machine, to warn that
 * a replay may differ from the graded run.
 */
import { isDeepStrictEqual } from "node:util";
import { SETTINGS_FILE } from "../../../base/kit-root";
import { shortHash } from "../../../grade/candidate/submission";
import type { GraderKit } from "../../../grade/execute/grader-kit";
import { LANGUAGES } from "../../../submission/language-list";

interface Conditions {
  kit: GraderKit;
  settings?: unknown;
}

/** The settings that don't affect a run or its verdict. */
const OTHER_SETTINGS = ["grading", "playground", "tests"];

const UNRECORDED =
  "An older version of raftlab graded this folder, and didn't record its kit or settings. To get the graded run, use that version.";

/** Returns a message, with its remedy, for each difference that can change a run of these lab parts. */
export function differences(then: Conditions | undefined, now: Conditions, labs: readonly string[]): string[] {
  if (then === undefined) return [UNRECORDED];
  const settings = changedSettings(then.settings, now.settings).join(", ");
  const ofSettings = `These settings in ${SETTINGS_FILE} have changed since the grading: ${settings}. To get the graded run, restore them from provenance.settings in grades.json.`;
  const ofCode = settings === "" ? codeDifference(then.kit, now.kit, labs) : [ofSettings];
  const isSameVersion = then.kit.version === now.kit.version;
  // The hashes cover the version's code and the settings, so they add nothing if either differs.
  return [...versionDifferences(then.kit, now.kit), ...(isSameVersion || settings !== "" ? ofCode : [])];
}

function versionDifferences(then: GraderKit, now: GraderKit): string[] {
  const versions = [
    ["raftlab", then.version, now.version],
    ["Node", then.nodeMajor, now.nodeMajor],
    ...LANGUAGES.map(({ id, name }) => [name, then[id], now[id]]),
  ];
  return versions
    .filter(([, was, is]) => was !== undefined && is !== undefined && was !== is)
    .map(
      ([name, was, is]) =>
        `This folder was graded with a different version of ${name}: ${was}, not ${is}. To get the graded run, you may need version ${was}.`,
    );
}

function codeDifference(then: GraderKit, now: GraderKit, labs: readonly string[]): string[] {
  const changed = labs.filter((lab) => then.labs?.[lab] !== undefined && then.labs[lab] !== now.labs?.[lab]);
  if (then.labs === undefined ? then.hash === now.hash : changed.length === 0) return [];
  const which = changed.length === 0 ? "a lab" : `Lab ${changed.join(", ").toUpperCase()}`;
  return [
    `The kit or the code of ${which} has changed since the grading. To get the graded run, use the course as it was then: raftlab doctor must show kit ${shortHash(then.hash)}.`,
  ];
}

function changedSettings(then: unknown, now: unknown): string[] {
  const [was, is] = [then, now].map(withoutReasons);
  return Object.keys(was).filter((name) => !OTHER_SETTINGS.includes(name) && !isDeepStrictEqual(was[name], is[name]));
}

/** Drops the sentence that explains each bound. */
function withoutReasons(settings: unknown): Record<string, unknown> {
  const text = JSON.stringify(settings ?? {}, (key, value: unknown) => (key === "because" ? undefined : value));
  return JSON.parse(text) as Record<string, unknown>;
}
