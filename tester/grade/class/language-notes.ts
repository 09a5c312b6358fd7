/** Notes for the instructor about submissions that aren't in TypeScript. */
import { someNames } from "../intake/open-submissions";
import { groupBy } from "../../base/group-by";
import { counted } from "../../base/text/counted";
import { line, shown } from "../../base/text/shown";
import { isInEdition } from "../../course/editions";
import { currentScope } from "../../course/registry";
import { languageOfFiles } from "../../submission/languages";
import { filesIn, languageIn } from "../../submission/sources";
import type { Candidate } from "../intake/candidate";
import type { Listener } from "../listener";

function listOf(labs: readonly string[]): string {
  return labs.join(", ").toUpperCase();
}

/** Reports which edition (year) of the labs the submissions were written for, and which lab parts can be graded for each. */
export function noteEditions(candidates: readonly Candidate[], labs: readonly string[], listener: Listener): void {
  const notes = candidates.flatMap(({ impl }) => {
    const files = filesIn(impl);
    const language = languageOfFiles(files);
    if (language === undefined) return [];
    const edition = language.editionOf(files);
    const left = labs.filter((lab) => !isInEdition(edition, lab));
    const taken = labs.filter((lab) => !left.includes(lab));
    const takes = `raftlab can grade ${listOf(taken) || "none of these lab parts"}.`;
    return `in ${language.name} (edition: ${edition.years}): ${takes}${left.length === 0 ? "" : ` No grade for ${listOf(left)}.`}`;
  });
  for (const [note, same] of groupBy(notes.sort(), (each) => each))
    listener.note(line`${counted(same.length, "submission")} ${shown(note)}`);
}

/** Reports the submissions that can't use the Raft from `--replica`. */
export function noteOwnReplicas(candidates: readonly Candidate[], listener: Listener): void {
  const names = candidates.filter(({ keepsOwnReplica }) => keepsOwnReplica).map(({ name }) => name);
  if (names.length === 0) return;
  const listed = someNames(names);
  listener.note(
    line`These submissions use their own Raft, because their language or edition doesn't match --replica: ${listed}.`,
  );
}

/** Warns if some submissions aren't in TypeScript, and the course hasn't chosen which tests count (the `scope` setting). */
export function noteOpenScope(candidates: readonly Candidate[], listener: Listener): void {
  const other = currentScope() === "auto" ? candidates.find(({ impl }) => languageIn(impl) !== undefined) : undefined;
  if (other === undefined) return;
  const { title, scope } = languageIn(other.impl)!.course;
  listener.note(line`These grades also count tests that go beyond ${shown(title)}.`);
  listener.note(line`To decide whether they count, set scope to "${shown(scope)}" or "all" in raftlab.config.ts.`);
}
