/** Shows a failure that a search has found. */
import { chooseRun } from "../../choose";
import { printRuns } from "../../output";
import { rerunInChild } from "../../rerun";

/**
 * Replays the run, so that it gets its diagnosis, its code excerpt and its timeline, and is saved for `fixed` and
 * `hint`.
 */
export async function showFound(token: string, impl: string): Promise<void> {
  printRuns(await rerunInChild(chooseRun(token), impl, "failed"));
}
