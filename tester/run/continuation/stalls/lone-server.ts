/** Stalls on a server without replicas. A write and a read are stalled in each window, while the same write overtakes them. */
import { ROUND_TRIP_MS } from "../../../engine/faults/walk-moves";
import type { Race } from "../../../course/scenario";
import type { ContinuationAudit } from "../../../engine/trace/edit";
import type { TraceEvent } from "../../../engine/trace/event";
import type { Stage } from "../stage";
import { COMMAND_LABEL } from "../workload";
import { Sweep } from "./sweep";

/** How long a round waits for its operations. Only the laws judge them. */
const OPERATIONS_MS = 1_000;

/** Returns the audit for a passing run. It starts at the first operation, since it needs no history. */
export function raceAfter(events: readonly TraceEvent[]): ContinuationAudit {
  return { kind: "continuation", n: events.find(({ kind }) => kind === "invoke")!.n, draw: 1, names: ["stalls"] };
}

export async function stallLoneServer(stage: Stage, race: Race): Promise<void> {
  const { cluster } = stage;
  await stage.endFaults();
  // The test's own requests must not use up the windows.
  await cluster.sleep(OPERATIONS_MS);
  const clerks = [await cluster.clerk(), await cluster.clerk(), await cluster.clerk()];
  const [writer, reader, rival] = clerks;
  const isIdle = (): boolean => clerks.every(({ open }) => open === undefined);
  for (const sweep = new Sweep(stage); !sweep.isDone && isIdle();) {
    const { read, write } = race(cluster.command(COMMAND_LABEL));
    sweep.setTrap(cluster.servers);
    void writer.ask(...write);
    void reader.ask(...read);
    await cluster.sleep(ROUND_TRIP_MS);
    cluster.stalls!.setTrap(undefined);
    void rival.ask(...write);
    await cluster.sleep(ROUND_TRIP_MS);
    cluster.stalls!.releaseAll();
    await cluster.waitUpTo(OPERATIONS_MS, isIdle);
  }
}
