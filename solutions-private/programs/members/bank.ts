/** The bank of Lab 6. A program changes the lab's reference, or the raft.ts in its `folder`, such as `members/x`. */
import type { Bank, Fake } from "../change";
import { fakes } from "./fakes";
import { mutants } from "./mutants";
import { reported } from "./reported";
import { variants } from "./variants";

export const membersBank: Bank = {
  mutants: [...mutants, ...reported].map((mutant) => ({ ...mutant, rule: "the-handout", elective: "members" })),
  variants: variants.map((variant) => ({ ...variant, elective: "members" })),
};

export const membersFakes: readonly Fake[] = fakes.map((fake) => ({ ...fake, elective: "members" }));
