/** What Viewstamped Replication calls the numbers of the interface. */
import type { Numbers } from "../../engine/trace/numbers";

export const numbers: Numbers = { term: "view", index: "op-number" };
