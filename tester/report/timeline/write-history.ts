/** Selects the rows of the timeline page's list of writes: those of one field up to an event, newest first. */
import type { NodeId } from "../../engine/trace/event";
import type { TimelineData, Write } from "./timeline-data";

/** A write, a gap or a restart. `ns` has the numbers of its events so far, oldest first. */
export interface HistoryRow extends Write {
  isRestart?: boolean;
}

/** Returns when a node handled an event. That is later than the event if the node was paused. */
export function handledAtUs({ writes, events, omitted }: TimelineData, n: number): number {
  return writes!.lateUs[n] ?? events[Math.max(0, n - omitted)].atUs;
}

export function listWrites(data: TimelineData, node: NodeId, name: string, until: number): HistoryRow[] {
  const { lists, lost } = data.writes!;
  const { writes = [] } = lists.find((each) => each.node === node && each.name === name) ?? {};
  const restarts = data.events.filter((each) => each.kind === "boot" && each.server === node && each.incarnation > 1);
  const rows: HistoryRow[] = [
    ...(data.omitted > 0 ? [{ ns: [0] }] : []),
    ...restarts.map(({ n }) => ({ ns: [n], isRestart: true })),
    ...writes.map((write) => {
      let n = 0;
      return { ...write, ns: write.ns.map((distance) => (n += distance)) };
    }),
    ...lost.flatMap((each) => (each.node === node ? { ns: [each.n] } : [])),
  ];
  const hasHappened = (n: number): boolean => n <= until && handledAtUs(data, n) <= handledAtUs(data, until);
  return rows
    .map((row) => ({ ...row, ns: row.ns.filter(hasHappened) }))
    .filter(({ ns }) => ns.length > 0)
    .sort((a, b) => a.ns.at(-1)! - b.ns.at(-1)!)
    .reverse();
}
