import { kitRoot } from "../../base/kit-root";
import { EXIT } from "../../run/outcome";
import { line, shownLine, type Shown } from "../../base/text/shown";
import { handoutOf } from "../../build/handout/contents";
import { packedHandoutOf } from "../../build/handout/packed";
import { say } from "../say";
import { updateFolder, type KeptFile } from "../../base/written-folder";

/** Options of `raftlab handout`, as typed. */
export interface HandoutOptions {
  force?: boolean;
  /** With the tester as one file, which npm installs. */
  packed?: boolean;
  /** Whether students may ask for hints. */
  hints: boolean;
}

function keptLines(kept: readonly KeptFile[]): Shown[] {
  if (kept.length === 0) return [];
  const files = kept.map(({ path, beside }) =>
    beside === undefined
      ? line`  ${shownLine(path)}`
      : line`  ${shownLine(path)} (the kit's new version is ${shownLine(beside)})`,
  );
  const mayBeSolution = kept.some(({ path }) => path.startsWith("starter/"));
  const warning = line`Look at starter/ before you hand this out: it may hold a solution.`;
  return [line`Somebody changed these files, so they stay as they are:`, ...files, ...(mayBeSolution ? [warning] : [])];
}

/** `raftlab handout OUT`: writes the students' repository. @returns the exit code */
export function handout(out: string, options: HandoutOptions): number {
  const contents = (options.packed ? packedHandoutOf : handoutOf)(kitRoot(), options);
  const { hash, kept } = updateFolder(out, contents, options);
  const bytes = [...contents.values()].reduce((sum, { length }) => sum + length, 0);
  const size = Math.round(bytes / 1_024);
  say(line`${shownLine(out)}: ${contents.size} files, ${size} KiB. Try it there: make check, make test-2a.`);
  keptLines(kept).forEach((each) => say(each));
  say(line`handout     ${shownLine(hash)}`);
  return EXIT.pass;
}
