/** The Multi-Paxos names for term and index. */
import type { Numbers } from "../../engine/trace/numbers";

export const numbers: Numbers = { term: "ballot", index: "slot" };
