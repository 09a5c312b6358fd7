/** A view of the end of a failed run, shared by the functions that collect facts. */
import { nameOf, type EventOf, type NodeId, type TraceEvent } from "../../../engine/trace/event";
import type { Violation } from "../../../laws/violation";
import type { Fact } from "../../diagnosis";
import type { Seen, SeenCall } from "../seen";
import type { World } from "../world";
import { RECENT_US } from "../../run-view";

export const LATELY = "in the last 2 s";
/** Something that happens this many times isn't a coincidence. */
export const REPEATS_MIN = 3;

export class Ending {
  /** The RPCs between servers. */
  readonly calls: readonly SeenCall[];
  /** The servers that are up and not paused. */
  readonly up: readonly Seen[];
  private returns: ReadonlyMap<number, TraceEvent> | undefined;

  constructor(
    readonly world: World,
    readonly violation: Violation,
  ) {
    const { calls, seen, servers } = world;
    this.calls = [...calls.values()].filter(({ send }) => send.server < servers && send.to < servers);
    const isPaused = (id: NodeId): boolean => this.last(id, "pause", "resume", "boot")?.kind === "pause";
    this.up = [...seen.values()]
      .filter(({ id, isUp, isKilled }) => id < servers && isUp && !isKilled && !isPaused(id))
      .sort((a, b) => a.id - b.id);
  }

  name(id: NodeId): string {
    return nameOf(id, this.world.servers);
  }

  isLate({ atUs }: { atUs: number }): boolean {
    return atUs > this.violation.atUs - RECENT_US;
  }

  eventsOf<Kind extends TraceEvent["kind"]>(kind: Kind, id?: NodeId): EventOf<Kind>[] {
    const { events, servers } = this.world;
    return events.filter(
      (event): event is EventOf<Kind> =>
        event.kind === kind && "server" in event && (id === undefined ? event.server < servers : event.server === id),
    );
  }

  /** Returns the event at which a call's reply reached its sender. */
  returnOf({ send }: SeenCall): TraceEvent | undefined {
    this.returns ??= new Map(this.eventsOf("return").map((event) => [event.call, event]));
    return this.returns.get(send.call);
  }

  last(id: NodeId, ...kinds: TraceEvent["kind"][]): TraceEvent | undefined {
    return this.world.events.findLast(
      (event) => kinds.includes(event.kind) && "server" in event && event.server === id,
    );
  }
}

export function fact(
  kind: string,
  text: string,
  nodes?: NodeId[],
  more?: Pick<Fact, "at" | "index" | "variant">,
): Fact[] {
  return [{ kind, text: `${text}.`, nodes, ...more }];
}

export function ms(us: number): string {
  return `${Math.round(us / 1_000)} ms`;
}
