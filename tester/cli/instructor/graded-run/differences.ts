/**
 * Compares the kit, the settings and the tool versions that a grading recorded with those on this machine, to warn that
 * a replay may differ from the graded run.
 */
import { RELEASE_SETTINGS } from "../../../grade/provenance";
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
const IRRELEVANT_SETTINGS = [...RELEASE_SETTINGS, "grading", "tests"];

const UNRECORDED =
  "An older version of raftlab graded this folder, and didn't record its kit or settings. To get the graded run, use that version.";

/** Returns a message, with its remedy, for each difference that can change a run of these lab parts. */
export function describeDifferences(
  recorded: Conditions | undefined,
  current: Conditions,
  labs: readonly string[],
): string[] {
  if (recorded === undefined) return [UNRECORDED];
  const settings = findChangedSettings(recorded.settings, current.settings).join(", ");
  const settingsMessage = `These settings in ${SETTINGS_FILE} have changed since the grading: ${settings}. To get the graded run, restore them from provenance.settings in grades.json.`;
  const codeMessages = settings === "" ? describeCodeDifference(recorded.kit, current.kit, labs) : [settingsMessage];
  const isSameVersion = recorded.kit.version === current.kit.version;
  // The code hashes also change with the version and with the settings. So a different hash is reported only if both
  // are the same. Changed settings are always reported.
  return [
    ...describeVersionDifferences(recorded.kit, current.kit),
    ...(isSameVersion || settings !== "" ? codeMessages : []),
  ];
}

function describeVersionDifferences(recorded: GraderKit, current: GraderKit): string[] {
  const versions = [
    ["raftlab", recorded.version, current.version],
    ["Node", recorded.nodeMajor, current.nodeMajor],
    ...LANGUAGES.map(({ id, name }) => [name, recorded[id], current[id]]),
  ];
  return versions
    .filter(([, oldValue, newValue]) => oldValue !== undefined && newValue !== undefined && oldValue !== newValue)
    .map(
      ([name, oldValue, newValue]) =>
        `This folder was graded with a different version of ${name}: ${oldValue}, not ${newValue}. To get the graded run, you may need version ${oldValue}.`,
    );
}

/** Returns a message if the code of these lab parts has changed. */
function describeCodeDifference(recorded: GraderKit, current: GraderKit, labs: readonly string[]): string[] {
  const changed = labs.filter((lab) => lab in recorded.labs && recorded.labs[lab] !== current.labs[lab]);
  if (changed.length === 0) return [];
  const which = `Lab ${changed.join(", ").toUpperCase()}`;
  return [
    `The kit or the code of ${which} has changed since the grading. To get the graded run, use the course as it was then: raftlab doctor must show kit ${shortHash(recorded.hash)}.`,
  ];
}

function findChangedSettings(recorded: unknown, current: unknown): string[] {
  const [oldValue, newValue] = [recorded, current].map(withoutReasons);
  return Object.keys(oldValue).filter(
    (name) => !IRRELEVANT_SETTINGS.includes(name) && !isDeepStrictEqual(oldValue[name], newValue[name]),
  );
}

/** Drops the `because` fields, which only explain a limit in words and can't change a run. */
function withoutReasons(settings: unknown): Record<string, unknown> {
  const text = JSON.stringify(settings ?? {}, (key, value: unknown) => (key === "because" ? undefined : value));
  return JSON.parse(text) as Record<string, unknown>;
}
