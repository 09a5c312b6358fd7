/**
 * Implements `raftlab replay --expect`, which checks that a replay has the same kit, submission, trace and Node version
 * as an earlier run.
 */
import { existsSync } from "node:fs";
import { tryParseJson } from "../../../base/text/json";
import { parseStored } from "../../../base/text/stored";
import { readUserText } from "../../../base/user-path";
import { UsageError } from "../../../base/usage-error";

/** The values that `--expect` compares with a replay. */
export interface Identity {
  /** The hash of the whole kit, or of the run's lab part. A lab part has the same hash in every handout. */
  kit: string;
  submission: string;
  trace: string;
  node: string;
}

const FIELDS = ["kit", "submission", "trace", "node"] as const;
const NAMES: Readonly<Record<keyof Identity, string>> = {
  kit: "kit",
  submission: "submission",
  trace: "trace",
  node: "Node major version",
};
const SAVED_BYTES_MAX = 500 * 1024 * 1024;
const FORM =
  "kit:HASH, submission:HASH, trace:HASH (a prefix of the hash is enough), node:MAJOR, or a file that --json wrote";

/** Parses `--expect`: a value such as `trace:1f3a…`, or a results file that contains the token's run. */
export function readExpected(texts: readonly string[], token: string): Partial<Identity> {
  return Object.assign({}, ...texts.map((text) => readOne(text, token))) as Partial<Identity>;
}

function readOne(text: string, token: string): Partial<Identity> {
  const pair = /^(kit|submission|trace|node):([0-9a-f]+)$/.exec(text);
  if (pair !== null) return { [pair[1]]: pair[2] };
  if (!existsSync(text)) throw new UsageError(`--expect takes ${FORM}, not "${text}".`);
  return readSaved(text, token);
}

function readSaved(file: string, token: string): Partial<Identity> {
  const { resultsSchema } =
    // oxlint-disable-next-line typescript/no-require-imports -- slow to load, and needed only here
    require("../../../report/results-schema") as typeof import("../../../report/results-schema");
  const read = parseStored(resultsSchema, tryParseJson(readUserText(file, SAVED_BYTES_MAX)));
  if (!read.success) throw new UsageError(`${file} is not a file that --json wrote ("format": "raftlab/results/1").`);
  const { kit, submission, scenarios } = read.data;
  const run = scenarios.flatMap(({ runs }) => runs).find((each) => each.token === token);
  if (run === undefined) throw new UsageError(`${file} has no run ${token}.`);
  const checked = submission.hash === undefined ? {} : { submission: submission.hash };
  const { lab } = scenarios.find(({ runs }) => runs.includes(run))!;
  return { kit: kit.labs?.[lab] ?? kit.hash, ...checked, trace: run.traceHash, node: String(kit.nodeMajor) };
}

function isSame(field: keyof Identity, expected: string, actual: string): boolean {
  return field === "node" ? actual === expected : actual.startsWith(expected);
}

/**
 * Returns a sentence for each value that differs from the expected one. `labHash` is accepted in place of the kit's
 * hash.
 */
export function describeMismatches(expected: Partial<Identity>, actual: Identity, labHash: string): string[] {
  return FIELDS.flatMap((field) => {
    const expectedValue = expected[field];
    if (expectedValue === undefined || isSame(field, expectedValue, actual[field])) return [];
    if (field === "kit" && labHash.startsWith(expectedValue)) return [];
    return [`The ${NAMES[field]} differs: it was ${expectedValue}, and now it is ${actual[field]}.`];
  });
}
