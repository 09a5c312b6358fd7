/** Uses of `raftlab/kit` that compile with version 0.11. */
import { CHANGE_WITHIN_MS } from "raftlab/kit";

export const twoChangesMs: number = 2 * CHANGE_WITHIN_MS;
