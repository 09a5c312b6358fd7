/** Locates a Go submission, and tells the student which raft.go counts. */
import { few } from "../base/text/few";
import { Refusal, type Path, type Tree } from "../submission/tree";
import { showName } from "../submission/file-name";
import type { SourceLocation } from "../submission/file-selection";
import { findGo, RAFT_FILE, type GoPlace } from "./find";
import { selectGoFiles } from "./take";

/** The maximum number of ignored files that a note names. */
const NAMED_MAX = 3;

export function locateGoSubmission(tree: Tree): SourceLocation | undefined {
  const place = findGo(tree, []);
  if (place === undefined || place.lacksRaft) return place && { folder: place.root, notes: [] };
  const ignored = findIgnoredRaftFiles(tree, place).map((name) => showName(name));
  const rest = ignored.length === 0 ? "" : ` and ignores ${few(ignored, NAMED_MAX, "more").join(", ")}`;
  const used = [raftFileIn(place.raft), ...(place.store ? [place.store.join("/")] : [])].map((name) => showName(name));
  const note = `The submission is written in Go. The grader uses ${used.join(" with ")}${rest}.`;
  const isRoutine = ignored.length === 0 && place.store === undefined;
  return { folder: place.store ? [] : place.root, notes: [note], routineNote: isRoutine ? note : undefined };
}

function raftFileIn(folder: Path): string {
  return [...folder, RAFT_FILE].join("/");
}

/**
 * Returns the other files named raft.go, except those that are built as part of another package, such as
 * kvraft/raft.go.
 */
function findIgnoredRaftFiles(tree: Tree, place: GoPlace): string[] {
  const others = place.others.map(raftFileIn);
  if (others.length === 0) return [];
  try {
    const taken = selectGoFiles(tree, place).files.map(({ name }) => [...place.root, name].join("/"));
    return others.filter((name) => !taken.includes(name));
  } catch (error) {
    if (error instanceof Refusal) return others;
    throw error;
  }
}
