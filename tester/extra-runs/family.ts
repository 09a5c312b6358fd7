/**
 * Says which family of faults (outages, crashes, random faults, ...) a failed extra run counts against in the score. An
 * extra run is an audit, which injects faults into a replay of a passing run, or a walk, which injects random faults
 * from the start.
 */
import { filterEdits, parseEdits } from "../engine/trace/edit";
import type { Family } from "../score/families";
import { storyNamed } from "./audits/stories/library";

/**
 * A walk, or an audit of a walk, counts against "random faults". Otherwise, the last fault that began decides.
 *
 * @param edits the edits in the failed run's token
 */
export function familyOf(edits: string): Family {
  const all = parseEdits(edits);
  if (all.some(({ kind }) => kind === "walk")) return "random faults";
  const last = filterEdits(all, "powerCut", "isolation", "continuation").at(-1);
  if (last?.kind === "powerCut") return "crashes";
  const names = last?.kind === "continuation" ? last.names : [];
  return names.flatMap((name) => storyNamed(name).family ?? []).at(-1) ?? "outages";
}
