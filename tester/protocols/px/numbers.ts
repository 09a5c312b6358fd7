/** What Multi-Paxos calls the numbers of the interface. */
import type { Numbers } from "../../engine/trace/numbers";

export const numbers: Numbers = { term: "ballot", index: "slot" };
