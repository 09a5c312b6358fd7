/**
 * Judges a script's waits. The script vouches for a healthy majority, so this works where the trace doesn't show one:
 * with several groups or changing voters, after hidden faults, and under a scope that demands progress only there.
 */
import type { Awaited, Deadline, HealthyGroup } from "../../engine/cluster/progress";
import { describeBreach } from "./describe-breach";
import { dueUs, limitOfWait } from "./limits";
import type { Breach, MonitoredRun } from "./requirement";

/** The demand that reports each wait, and what completes "ms until" on the page of performance. */
const WAITS: Readonly<Record<Awaited, { demand: Breach["demand"]; until?: string }>> = {
  leader: { demand: "leader", until: "there is a leader" },
  "same-term": { demand: "same-term" },
  calm: { demand: "calm" },
  "new command": { demand: "agreement", until: "the servers agree on a command" },
  "catching up": { demand: "agreement" },
  answer: { demand: "operation", until: "a client has its answer" },
  recovery: { demand: "recovery" },
  "change of voters": { demand: "own" },
  handler: { demand: "operation" },
};

export function startClock(
  run: MonitoredRun,
  awaited: Awaited,
  groups: readonly HealthyGroup[],
  sinceUs: number,
): Deadline {
  const { demand, until } = WAITS[awaited];
  const limitMs = limitOfWait(run, awaited, groups);
  const { isLossy, isSlow } = run.standing.quality;
  const where = isLossy ? ", if messages are lost" : isSlow ? ", on slow links" : "";
  return {
    limitMs,
    dueUs: dueUs(run, sinceUs, limitMs),
    useAt: (nowUs) =>
      until === undefined || nowUs === sinceUs
        ? undefined
        : { what: `ms until ${until}${where}`, value: (nowUs - sinceUs) / 1_000, limit: limitMs },
    report: (shortfall) => describeBreach({ ...shortfall, demand, limitMs, sinceUs } as Breach, groups, run, "awaited"),
  };
}
