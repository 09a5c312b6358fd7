/** Says which family a failed audit or walk counts against. */
import { ofKind, parseEdits } from "../../engine/trace/edit";
import type { Family } from "../../score/families";
import { storyNamed } from "../../stories/library";

/**
 * An audit of a walk belongs to the walks. Otherwise, the last fault that began decides.
 *
 * @param edits the edits in the failed run's token
 */
export function familyOf(edits: string): Family {
  const all = parseEdits(edits);
  if (all.some(({ kind }) => kind === "walk")) return "random faults";
  const last = ofKind(all, "powerCut", "isolation", "continuation").at(-1);
  if (last?.kind === "powerCut") return "crashes";
  const names = last?.kind === "continuation" ? last.names : [];
  return names.flatMap((name) => storyNamed(name).family ?? []).at(-1) ?? "outages";
}
