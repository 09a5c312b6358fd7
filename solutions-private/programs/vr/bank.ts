/** The Viewstamped Replication programs: the reference, correct variants and mutants. */
import type { Bank, Changed } from "../change";
import { mutants } from "./mutants";
import { variants } from "./variants";

const protocol = "vr";

/** The log isn't on disk, so the saved size is meaningless. The service checkpoints after a fixed number of operations. */
const service: Changed = {
  name: "the k/v service over VR",
  protocol,
  changes: [
    { file: "server.ts", find: "this.persister.raftStateSize() >= this.maxRaftState", replace: "msg.index % 20 === 0" },
  ],
};

export const vr: Bank & { service: Changed } = {
  mutants: mutants.map((mutant) => ({ ...mutant, protocol })),
  variants: variants.map((variant) => ({ ...variant, protocol })),
  service,
};
