/**
 * Looks for races in a service that has one server and no Raft. A write and a read are stalled (delayed) in each
 * segment of code between two scheduling points, while another clerk's identical write overtakes them.
 */
import type { ContinuationAudit } from "../../../../engine/trace/edit";
import type { TraceEvent } from "../../../../engine/trace/event";
import type { Race } from "../../../../course/traits";
import { OPERATION_MS, ROUND_TRIP_MS, type ScriptContext } from "../../../scripting/kit";

/** Returns the audit for a passing run. It starts at the first operation, since it needs no history. */
export function planRaceAudit(events: readonly TraceEvent[]): ContinuationAudit {
  return { kind: "continuation", n: events.find(({ kind }) => kind === "invoke")!.n, draw: 1, names: ["stalls"] };
}

export async function stallLoneServer(context: ScriptContext, race: Race): Promise<void> {
  const { cluster, stallInjector } = context;
  await context.endFaults();
  // Let the test's own requests finish. Otherwise they would get the stalls, and their segments would count as tried.
  await cluster.sleep(OPERATION_MS);
  const clerks = [await cluster.clerk(), await cluster.clerk(), await cluster.clerk()];
  const [writer, reader, rival] = clerks;
  const isIdle = (): boolean => clerks.every(({ open }) => open === undefined);
  await stallInjector.playRounds("exhaustive", async () => {
    if (!isIdle()) return;
    const { read, write } = race(cluster.command(context.past.label));
    stallInjector.setEverywhere(cluster.servers);
    void writer.ask(...write);
    void reader.ask(...read);
    await cluster.sleep(ROUND_TRIP_MS);
    stallInjector.remove();
    void rival.ask(...write);
    await cluster.sleep(ROUND_TRIP_MS);
    stallInjector.release();
    await cluster.waitUpTo(OPERATION_MS, isIdle);
  });
}
