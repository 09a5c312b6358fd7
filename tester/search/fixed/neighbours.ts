/** Generates runs similar to a failed one: with one more edit to the schedule, or on other seeds. */
import type { RunSize } from "../../run/run-size";
import type { RunName } from "../../course/run-name";
import { ofKind, parseEdits, printEdits } from "../../engine/trace/edit";
import { editsWith, shortText } from "../shrink/edit-list";

/** The maximum number of runs that remove one more step from the failed run. */
const EDITED_MAX = 35;
/** The total number of runs. The unedited scenario on other seeds makes up the rest. */
const ALL = 100;
/** The number of other seeds for the shrunk run. These runs are short. */
const SHRUNK_SEEDS = 20;

/**
 * Returns about 100 runs, interleaved so that any prefix is a fair sample.
 *
 * @param runSize absent if the run never finished
 * @param smaller a shrunk version of the run
 */
export function neighboursOf(name: RunName, runSize: RunSize | undefined, smaller: RunName | undefined): RunName[] {
  const plain = plainOf(name);
  const edited = spread([...(runSize?.dispensable ?? []), ...(runSize?.halvable ?? [])], EDITED_MAX).map((edit) => ({
    ...name,
    edits: shortText(editsWith(parseEdits(name.edits), [edit])),
  }));
  const withEdits = smaller ?? (name.edits === "" ? undefined : name);
  const shrunk = withEdits === undefined ? [] : onSeeds(withEdits, SHRUNK_SEEDS);
  return interleave([edited, onSeeds(plain, ALL - edited.length - shrunk.length), shrunk]);
}

/** Returns the unedited run. A walk keeps its `walk` edit, which selects its faults. */
function plainOf(name: RunName): RunName {
  return { ...name, edits: printEdits(ofKind(parseEdits(name.edits), "walk")) };
}

function onSeeds(name: RunName, count: number): RunName[] {
  const seeds = Array.from({ length: count + 1 }, (_, i) => i + 1).filter((seed) => seed !== name.seed);
  return seeds.slice(0, count).map((seed) => ({ ...name, seed }));
}

/** Returns at most `most` evenly spaced elements. */
function spread<T>(all: readonly T[], most: number): T[] {
  if (all.length <= most) return [...all];
  return Array.from({ length: most }, (_, i) => all[Math.floor((i * all.length) / most)]);
}

function interleave<T>(lists: readonly (readonly T[])[]): T[] {
  const longest = Math.max(...lists.map(({ length }) => length));
  return Array.from({ length: longest }, (_, i) => lists.flatMap((list) => list.slice(i, i + 1))).flat();
}
