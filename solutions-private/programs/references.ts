/** Says which reference solution, and so which bank, belongs to a lab part. */
import { join } from "node:path";
import { kitRoot } from "../../tester/base/kit-root";
import { defaultProtocol, electiveLabs, labPart, labsAbout, type Lab } from "../../tester/course/registry";
import type { Changed, Elective } from "./change";
import { assembleVersionedReference } from "../../tester/dev/versioned-reference.fixture";

/** Returns undefined for a lab part that uses its protocol's reference. */
export function electiveOf(lab: Lab): Elective | undefined {
  const { isElective, changesVoters } = labPart(lab);
  return isElective && (changesVoters ? "members" : "versioned");
}

/** Returns the lab parts that a program is written for. */
export function labsOfProgram({ elective, protocol = defaultProtocol() }: Changed): readonly Lab[] {
  return elective === undefined ? labsAbout(protocol) : electiveLabs().filter((lab) => electiveOf(lab) === elective);
}

/** Returns a folder with a lab part's whole reference solution. */
export function referenceOf(lab: Lab): string {
  if (electiveOf(lab) === "versioned") return assembleVersionedReference();
  const { protocol } = labPart(lab);
  const folder = electiveOf(lab) ?? (protocol === "raft" ? "." : protocol);
  return join(kitRoot(), "solutions-private", folder, "reference");
}
