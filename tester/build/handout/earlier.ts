/**
 * Reads the options with which the existing handout in a folder was generated. When the instructor regenerates it,
 * omitting a flag then doesn't change what students have.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { tryParseJson } from "../../base/text/json";
import { readTextOrEmpty } from "../../base/read-text";
import { SUMS } from "../../base/written-folder";
import { UsageError } from "../../base/usage-error";
import { labNames } from "../../course/registry";
import { chooseReleasedLabs } from "../course-sources/release";

export interface HandoutOptions {
  labs?: string;
  force?: boolean;
  packed?: boolean;
  hints?: boolean;
}

export interface HandoutForm {
  /** Whether the handout has only the tester's package, without its sources. */
  packed: boolean;
  /** Whether students may ask for hints. */
  hints: boolean;
}

interface HandoutChoice extends HandoutForm {
  /** The lab parts that the folder already has. */
  before: string[];
  /** The lab parts to release. */
  asked: string[];
}

function readHintsSetting(out: string): boolean {
  const file = join(out, "package.json");
  const manifest = tryParseJson(readTextOrEmpty(file).trimStart());
  if (!manifest) throw new UsageError(`${file} can't be read. Restore it, or add --hints or --no-hints.`);
  return (manifest as { raftlab?: { hints?: boolean } }).raftlab?.hints !== false;
}

/**
 * Fills in the omitted options from the earlier handout in `out`, which any release may have written. @throws
 * UsageError
 */
export function fillInFromEarlierHandout(out: string, { labs, packed, hints }: HandoutOptions): HandoutChoice {
  // The earlier handout's SHA256SUMS lists every file that was written, after its hash and two spaces. A lab's README
  // shows that it was a handout, and files in tester/ outside package/ show that it had the sources.
  const sums = readTextOrEmpty(out, SUMS);
  const isHandout = / {2}labs\/.+\/README\.md$/m.test(sums);
  const before = labNames().filter((lab) => isHandout && existsSync(join(out, "labs", lab, "README.md")));
  return {
    before,
    asked: chooseReleasedLabs(labs, isHandout ? before : undefined, out),
    packed: packed ?? (!isHandout || !/ {2}tester\/(?!package\/)/.test(sums)),
    hints: hints ?? (!isHandout || readHintsSetting(out)),
  };
}
