/**
 * Selects the rows of the timeline page's list of writes: those of one field up to an event, newest first. The list
 * explains the value that the page shows, so a change that no recorded write explains gets a row too.
 */
import type { NodeId } from "../../engine/trace/event";
import { splitIntoSpans, type Span } from "../../engine/trace/turns";
import { asDuration } from "../../explain/replay/probed";
import type { AllFields } from "./all-fields";
import type { TimelineData, Write } from "./timeline-data";

/** Matches a field's name, and captures what stands before its dot: `this`, or the end of a subscript. */
export const MEMBER = /(?<=([\w$]+|\])[!?]?\.#?)[\w$]+/g;

/** The values that a write and a shown field spell alike. */
const SIMPLE_VALUE = /^(-?[\d.]+|true|false|null|undefined|"[^…]*"|now|in \d+ ms|\d+ ms ago)$/;

/** `ns` has the numbers of a row's events so far, oldest first. A "change" has the shown value, and no line. */
export interface HistoryRow extends Write {
  kind: "write" | "change" | "gap" | "restart";
}

/** Whether a write can have left the value that a field shows. */
function agrees({ isWhole, value = "" }: Write, shown: string, atUs: number): boolean {
  return !isWhole || !SIMPLE_VALUE.test(value) || value === asDuration(shown, atUs);
}

export class WriteHistory {
  private readonly spans: Span[] = [];

  constructor(
    private readonly data: TimelineData,
    private readonly fields: AllFields,
  ) {
    for (const span of splitIntoSpans(data.events))
      for (let place = span.first; place <= span.last; place++) this.spans.push(span);
  }

  /** Returns the index of the event at which a node handled event `n`. That is a later one if the node was paused. */
  handledAt(n: number): number {
    return Math.max(0, (this.data.writes!.lateEnds[n] ?? n) - this.data.omitted);
  }

  /** @param until the index of the last event of a turn */
  list(node: NodeId, field: string, until: number): HistoryRow[] {
    const recorded = this.listRecorded(node, field);
    const lastPlace = ({ ns }: HistoryRow): number => this.handledAt(ns.at(-1)!);
    return [...recorded, ...this.listUnexplained(node, field, recorded)]
      .map((row) => ({ ...row, ns: row.ns.filter((n) => this.handledAt(n) <= until) }))
      .filter(({ ns }) => ns.length > 0)
      .sort((a, b) => lastPlace(a) - lastPlace(b))
      .reverse();
  }

  private listRecorded(node: NodeId, field: string): HistoryRow[] {
    const { events, omitted, writes: all } = this.data;
    const { writes = [] } = all!.lists.find((each) => each.node === node && each.field === field) ?? {};
    const restarts = events.filter((each) => each.kind === "boot" && each.server === node && each.incarnation > 1);
    const gapAt = (n: number): HistoryRow => ({ kind: "gap", ns: [n] });
    return [
      ...(omitted > 0 ? [gapAt(0)] : []),
      ...restarts.map(({ n }): HistoryRow => ({ kind: "restart", ns: [n] })),
      ...writes.map((write): HistoryRow => {
        let n = 0;
        const ns = write.ns.map((distance) => (n += distance));
        return { ...write, kind: write.line === undefined ? "gap" : "write", ns };
      }),
      ...all!.lost.flatMap((each) => (each.node === node ? gapAt(each.n) : [])),
    ];
  }

  /** Returns a row for each turn that changed the shown value without a write, or left another than its last write. */
  private listUnexplained(node: NodeId, field: string, recorded: readonly HistoryRow[]): HistoryRow[] {
    const texts = this.fields.textsOf(node, field);
    if (texts === undefined) return [];
    const writes = recorded
      .flatMap((row) => (row.kind === "write" ? row.ns.map((n) => ({ row, place: this.handledAt(n) })) : []))
      .sort((a, b) => a.place - b.place);
    const lastWrites = new Map(writes.map(({ row, place }) => [this.spans[place], row]));
    // The page shows the fields only as they are at the end of a span, which may hold several simultaneous turns.
    const spans = new Set([...texts.places.map((place) => this.spans[place]), ...lastWrites.keys()]);
    return [...spans].flatMap((span): HistoryRow[] => {
      const { n, atUs } = this.data.events[span.last];
      const shown = texts.at(span.last);
      const write = lastWrites.get(span);
      if (shown === "" || (write !== undefined && agrees(write, shown, atUs))) return [];
      return [{ kind: "change", ns: [n], value: asDuration(shown, atUs), isWhole: true }];
    });
  }
}
