/** The Multi-Paxos programs: the reference, correct variants and mutants. */
import { RULES } from "../../../tester/explain/px/rule";
import type { Bank, Changed } from "../change";
import { mutants } from "./mutants";
import { variants } from "./variants";

const protocol = "px";

/** Treats a no-op as a get that belongs to no clerk. A handler that is waiting for that slot tells its clerk to retry. */
const service: Changed = {
  name: "the k/v service over Multi-Paxos",
  protocol,
  changes: [
    {
      file: "server.ts",
      find: "const operation = msg.command as unknown as Operation;",
      replace: `const noOp: Operation = { op: "get", key: "", value: "", clerk: "", request: 0 };
    const operation = (msg.command ?? noOp) as unknown as Operation;`,
    },
  ],
};

export const px: Bank & { service: Changed } = {
  mutants: mutants.map((mutant) => ({ ...mutant, protocol, source: RULES[mutant.rule].source })),
  variants: variants.map((variant) => ({ ...variant, protocol })),
  service,
};
