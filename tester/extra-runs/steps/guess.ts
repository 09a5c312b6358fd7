/**
 * Plays a guess: a shorter list of steps that the shrinker tries in place of a failing run. The shrinker tries
 * many, so this skips the trace's hash, the narrative and any second run.
 */
import { cpuMs } from "../../base/platform/cpu-clock";
import { formatToken } from "../../course/scenario";
import { formatStepList } from "../../engine/trace/step-text";
import type { RunReply } from "../../run/child/child-messages";
import type { RunArguments } from "../../run/run-options";
import { simulate } from "../kinds";
import { statsOf } from "../../run/build-outcome";
import { verdictOfLawResult } from "../../run/verdict";

export async function playGuess(...run: RunArguments): Promise<RunReply> {
  const [{ program }, scenario, seed, edits] = run;
  const before = cpuMs();
  const { failure, cluster, trace, plan } = await simulate(...run);
  const { playback } = plan;
  const verdict = verdictOfLawResult(failure);
  return {
    outcome: {
      token: formatToken(scenario, { protocol: program.protocol, seed, edits }),
      lab: scenario.lab,
      scenario: scenario.name,
      seed,
      edits,
      verdict,
      violation: verdict === "unknown" ? undefined : failure,
      story: [],
      logs: [],
      // Saving a long log can be most of the work.
      stats: { ...statsOf(cluster, trace), bytes: cluster.volume },
      prints: trace.events.filter(({ kind }) => kind === "log").length,
      traceHash: "",
      cpuMs: cpuMs() - before,
    },
    played: {
      applied: formatStepList(playback!.applied),
      isStuck: playback!.seemsStuck || trace.events.at(-1)!.kind === "unmet",
    },
  };
}
