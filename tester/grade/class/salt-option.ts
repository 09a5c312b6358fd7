/** Reads a salt from the user, and warns if it is weak. */
import { isSalt, keyOf, weaknessOf, type Weakness } from "../salt";
import { shown } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import type { Listener } from "../listener";
import type { SeedPlan } from "../plan";

const WARNINGS: Readonly<Record<Weakness, string>> = {
  guessable:
    "Warning: students could guess this salt, and from it the hidden seeds. For the next assignment, generate one with raftlab salt.",
  mistyped:
    "Warning: this salt looks like one from raftlab salt, but its checksum is wrong. A typo would give different hidden seeds.",
};

/**
 * Derives the key for a salt, which takes a third of a second, and warns if the salt is weak.
 *
 * @throws UsageError if the salt is empty
 */
export function saltFrom(text: string | undefined, listener: Listener): Pick<SeedPlan, "key" | "phrase"> {
  if (text === undefined) return {};
  // An editor or an email may add a newline or change the case, so undo both. The salt's checksum catches other
  // changes.
  const plain = text.trim().toLowerCase();
  if (isSalt(plain)) return { key: keyOf(plain) };
  if (plain === "")
    throw new UsageError("The salt is empty, perhaps because a variable isn't set. Generate one with raftlab salt.");
  const weakness = weaknessOf(text);
  if (weakness !== undefined) listener.note(shown(WARNINGS[weakness]));
  return { key: keyOf(text), phrase: text };
}
