/**
 * Detects that a lab part hasn't been started even if no run reaches its `todo`, as when nothing calls the `persist`
 * stub.
 */
import { dependenciesOf } from "../../course/lab-part";
import { labPart } from "../../course/registry";
import { serviceFiles } from "../../course/roles";
import type { ReachedGap } from "../../report/terminal/not-started";
import { Sources } from "../../submission/sources";

/** Matches a `todo` call as written in the starter, but not one in a comment. */
const TODO = /^(\s*(?:return )?)todo\("([\w-]+)", "([^"]+)"\)/;

/** Returns the first `todo` of a lab part in the submission's text. */
export function firstGapIn(impl: string, lab: string): ReachedGap | undefined {
  const { role } = labPart(lab);
  // A program's first lab part needs no search: until the student starts it, every run reaches the constructor's
  // `todo`.
  if (!dependenciesOf(labPart(lab)).some((part) => labPart(part).role === role)) return undefined;
  for (const { name, text } of new Sources(impl, undefined, serviceFiles()).files) {
    for (const [i, each] of text.split(/\r\n?|\n/).entries()) {
      const [, before, part, what] = TODO.exec(each) ?? [];
      if (part === lab) return { todo: { lab, what }, frames: [`at ${name}:${i + 1}:${before.length + 1}`] };
    }
  }
  return undefined;
}
