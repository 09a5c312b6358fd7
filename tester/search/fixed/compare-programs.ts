/** Runs the code before and after an edit side by side, for a limited time. */
import pLimit from "p-limit";
import { FixCheck, type Finding, type NoAnswer, type Programs } from "./fix-check";
import { certainRuleBy } from "../shrink/same-failure";
import { diagnose } from "../../explain/explainers";
import type { Program } from "../../engine/realm/program";
import { GivenUp } from "../../base/fault";
import { FIXED_WITHIN_S } from "../../run/limits";
import { Pool } from "../../run/child/pool";
import { Deadline } from "../deadline";
import type { RunName } from "../../course/token";

/** Finds out whether an edit fixed a failed run. Returns undefined if the time ran out or the signal came. */
export function checkFix(
  programs: { before: Program; after: Program },
  failed: RunName,
  smaller: RunName | undefined,
  { progress, ...plan }: { jobs: number; signal: AbortSignal; progress: (done: number, total: number) => void },
): Promise<Finding | NoAnswer | undefined> {
  return comparePrograms(programs, plan, (both) => new FixCheck(failed, smaller, { ...both, progress }).answer());
}

/** @returns what `ask` comes to, or `undefined` where {@link FIXED_WITHIN_S} or `signal` ended it before */
export async function comparePrograms<T>(
  { before, after }: { before: Program; after: Program },
  { jobs, signal }: { jobs: number; signal: AbortSignal },
  ask: (programs: Programs) => Promise<T>,
): Promise<T | undefined> {
  const turns = pLimit(jobs);
  const [old, edited] = [new Pool(before, turns), new Pool(after, turns)];
  const deadline = new Deadline(FIXED_WITHIN_S * 1_000, old, edited);
  const stop = (): void => {
    old.close();
    edited.close();
  };
  signal.addEventListener("abort", stop);
  try {
    return await ask({
      before: (request) => deadline.run(old, request),
      after: (request) => deadline.run(edited, request),
      ruleOf: certainRuleBy(diagnose),
      isOver: () => deadline.isPast() || signal.aborted,
    });
  } catch (error) {
    if (error instanceof GivenUp) return undefined;
    throw error;
  } finally {
    deadline.end();
    signal.removeEventListener("abort", stop);
    stop();
  }
}
