/** Viewstamped Replication's programs: its reference, right variants and wrong ones. */
import type { Bank } from "../bank";
import type { Changed } from "../change";
import { mutants } from "./mutants";
import { variants } from "./variants";

const protocol = "vr";

/** The log isn't on the disk, so its size there says nothing: the service makes a checkpoint every so many operations. */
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
