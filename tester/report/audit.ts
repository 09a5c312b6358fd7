/** Finds out which faults an audit injected. An audit replays a passing run up to some event, and then adds faults. */
import { parseEdits } from "../engine/trace/edit";
import { Edits } from "../engine/trace/edits";
import type { NodeId } from "../engine/trace/event";
import { isEndedFromOutside } from "../run/child/runaway";
import type { RunOutcome } from "../run/outcome";

export interface Audit {
  /** An `isolation` lets only `servers` continue. A `powerCut` crashes all, and restarts `servers` first. */
  kind: "isolation" | "powerCut" | "stories";
  servers: readonly NodeId[];
  /** The names of the stories (scripted sequences of faults) that it plays, in order. */
  stories: readonly string[];
  /** An audit of any kind may end in a power cut. */
  hasPowerCut: boolean;
}

/** Reads the audit from the edits that a run's token lists. There is none if the run failed before it began. */
export function findAudit(run: RunOutcome): Audit | undefined {
  // A run whose process was killed has no `auditedAtUs`, even if it was an audit.
  if (run.auditedAtUs === undefined && !isEndedFromOutside(run)) return undefined;
  const edits = new Edits(parseEdits(run.edits));
  const powerCut = edits.last("powerCut");
  const edit = edits.last("isolation", "continuation") ?? powerCut;
  const hasPowerCut = powerCut !== undefined;
  if (edit?.kind !== "continuation")
    return edit && { kind: edit.kind, servers: edit.members, stories: [], hasPowerCut };
  // The story "silence" adds no fault, so it counts only if there is no other.
  const faults = edit.names.filter((name, i) => name !== "silence" && i === edit.names.lastIndexOf(name));
  return { kind: "stories", servers: [], stories: faults.length > 0 ? faults : edit.names, hasPowerCut };
}
