/** A server's term, vote and log, as its own fields held them around an event of an inspected replay. */
import type { NodeId, TraceEvent } from "../../../tester/engine/trace/event";
import type { Inspected } from "../../../tester/engine/trace/inspected";
import { parseFields } from "../../../tester/engine/trace/json-text";
import type { FieldsInMemory } from "../../../tester/explain/raft/memory";
import { World } from "../../../tester/explain/raft/world";

export interface Fields extends FieldsInMemory {
  term?: number | undefined;
}

/** The fields before and after the turn of an event. */
export interface Around {
  before: Fields;
  after: Fields;
}

export class TrueFields {
  readonly world: World;

  constructor(
    private readonly events: readonly TraceEvent[],
    private readonly states: readonly Inspected[],
  ) {
    this.world = new World(events, states);
  }

  /** Without a turn of this server at event `n`, its last turn before that event counts. */
  around(server: NodeId, n: number): Around {
    const turn = this.world.turns.findLast((each) => each.server === server && each.trigger.n <= n);
    if (turn === undefined) return { before: {}, after: {} };
    const { memory } = this.world;
    const last = (turn.effects.at(-1) ?? turn.trigger).n;
    const end = turn.isCut ? undefined : this.states.find((state) => state.server === server && state.n >= last);
    return {
      before: { ...memory.before(turn.trigger), term: this.termAt(server, turn.trigger.n - 1) },
      after: { ...memory.after(turn), term: end && this.termAt(server, end.n) },
    };
  }

  private termAt(server: NodeId, n: number): number | undefined {
    const bootAt = this.events.findLast((event) => event.kind === "boot" && event.server === server && event.n <= n)?.n;
    const own = this.states.filter((state) => state.server === server && state.n <= n && state.n >= (bootAt ?? 0));
    const { currentTerm } = parseFields(
      own.findLast(({ fields }) => fields.includes('"currentTerm":'))?.fields ?? "{}",
    );
    return typeof currentTerm === "number" ? currentTerm : undefined;
  }
}
