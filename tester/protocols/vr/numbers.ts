/** The Viewstamped Replication names for term and index. */
import type { Numbers } from "../../engine/trace/numbers";

export const numbers: Numbers = { term: "view", index: "op-number" };
