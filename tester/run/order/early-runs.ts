/** Runs that are executed out of order because they failed last time. This doesn't affect any result. */
import { deferred } from "../../base/deferred";
import type { RunReply } from "../child/child-messages";
import type { Tally } from "./tally";

export interface EarlyRun {
  lab: string;
  name: string;
  seed: number;
}

/** An early run that is part of the current suite. */
export interface EarlyStep {
  tally: Tally;
  position: number;
  /** Resolves to undefined if the run was canceled or wasn't needed. */
  reply: Promise<RunReply | undefined>;
  settle(reply: RunReply | undefined): void;
}

/** Matches early runs to the suite's planned seeds, and drops the rest. */
export function earlySteps(runs: readonly EarlyRun[], tallies: readonly Tally[]): EarlyStep[] {
  return runs.flatMap(({ lab, name, seed }) => {
    const tally = tallies.find(({ scenario }) => scenario.lab === lab && scenario.name === name);
    const position = tally?.positionOf(seed) ?? -1;
    if (tally === undefined || position < 0) return [];
    const { promise: reply, resolve: settle } = deferred<RunReply | undefined>();
    return [{ tally, position, reply, settle }];
  });
}
