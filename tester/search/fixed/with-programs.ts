/** Connects the check of a fix to child processes that run the old and the new code. */
import pLimit from "p-limit";
import { GivenUp } from "../../base/fault";
import { protocolOfLab, scenariosOf } from "../../course/registry";
import type { RunName } from "../../course/run-name";
import type { SeedChoice } from "../../course/tiers";
import type { Program } from "../../engine/realm/program";
import { ofKind, parseEdits } from "../../engine/trace/edit";
import { Pool } from "../../run/child/pool";
import { runSuiteWith } from "../../run/suite/suite";
import { checkFix, type FixFinding, type NoAnswer } from "./fix-check";

export interface FixPlan {
  failed: RunName;
  smaller?: RunName | undefined;
  /** The seeds of the lab part's tests. */
  seeds: SeedChoice;
  jobs: number;
  signal: AbortSignal;
  progress?: (done: number, total: number) => void;
}

export async function checkEdit(
  before: Program | undefined,
  after: Program,
  plan: FixPlan,
): Promise<FixFinding | NoAnswer> {
  const { failed, smaller, seeds, jobs, signal, progress = () => undefined } = plan;
  const turns = pLimit(jobs);
  const old = before && new Pool(before, turns);
  const edited = new Pool(after, turns);
  const stop = (): void => [old, edited].forEach((pool) => pool?.close());
  const { lab, protocol = protocolOfLab(lab) } = failed;
  const scenarios = scenariosOf(lab);
  // A grade's walks take a third of its time, and are worth it only if a walk found the failure.
  const walksLess = ofKind(parseEdits(failed.edits), "walk").length === 0;
  const suite = { impl: "", gated: after, protocol, scenarios, seeds, base: 1, keepGoing: false, walksLess };
  signal.addEventListener("abort", stop);
  try {
    return await checkFix(failed, smaller, {
      before: old && ((request) => old.run(request)),
      after: (request) => edited.run(request),
      labPart: (endsAfter) =>
        runSuiteWith(
          { ...suite, newRunner: () => edited, needsHash: () => false, jobs, signal, endsAfter },
          { progress },
        ),
    });
  } catch (error) {
    if (error instanceof GivenUp) return { why: "stopped" };
    throw error;
  } finally {
    signal.removeEventListener("abort", stop);
    stop();
  }
}
