/**
 * Tracks every field of each server's objects over a run, as text, so that the timeline page can show their values at
 * any event. A `place` is an index into the run's events.
 */
import { getOrInsert } from "../../base/get-or-insert";
import type { Inspected } from "../../engine/trace/inspected";
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import { overlap } from "../../explain/replay/field-path";
import { changedTexts } from "../../explain/replay/written-fields";
import { Changes } from "../cluster-view/changes";

export class AllFields {
  /** The text of each field, by server and name. It is "" while the field has no value to show. */
  private readonly servers = new Map<NodeId, Map<string, Changes<string>>>();

  /**
   * @param states the readings of the servers' fields, each taken after the event with its number `n`. A field's name
   *   starts with its class, as in `Raft.currentTerm`.
   * @param replicaClass the class of the replica, if the servers run a service. The fields of all other classes are the
   *   service's.
   */
  constructor(
    events: readonly TraceEvent[],
    states: readonly Inspected[],
    private readonly replicaClass?: string,
  ) {
    let next = 0;
    events.forEach((event, place) => {
      if (event.kind === "crash") for (const field of this.fieldsOf(event.server).values()) field.set(place, "");
      for (; states[next]?.n <= event.n; next++) this.take(states[next], place);
    });
  }

  private fieldsOf(server: NodeId): Map<string, Changes<string>> {
    return getOrInsert(this.servers, server, () => new Map());
  }

  private take({ server, fields }: Inspected, place: number): void {
    const serverFields = this.fieldsOf(server);
    for (const [name, text] of changedTexts(fields))
      getOrInsert(serverFields, name, () => new Changes("")).set(place, text);
  }

  /** Returns a server's fields after the event at index `place`. A service's come first. */
  at(server: NodeId, place: number): Map<string, string> {
    const all = [...this.fieldsOf(server)].sort(
      ([a], [b]) => Number(this.isServiceField(b)) - Number(this.isServiceField(a)),
    );
    return textsAt(all, place);
  }

  serviceFieldsAt(server: NodeId, place: number): Map<string, string> {
    return textsAt(
      [...this.fieldsOf(server)].filter(([name]) => this.isServiceField(name)),
      place,
    );
  }

  /** Returns the history of a field such as `Raft.log`, if it is ever shown. */
  textsOf(server: NodeId, field: string): Changes<string> | undefined {
    return this.fieldsOf(server).get(field);
  }

  showsPartOf(server: NodeId, field: string): boolean {
    return [...this.fieldsOf(server).keys()].some((each) => overlap(each, field));
  }

  /**
   * Returns the field behind a name from `at` or `serviceFieldsAt`. If several classes have it, it is the service's,
   * since only that list then leaves out the class.
   */
  fieldNamed(server: NodeId, name: string): string | undefined {
    const fields = [...this.fieldsOf(server).keys()].filter((each) => [each, withoutClass(each)].includes(name));
    return fields.find((each) => this.isServiceField(each)) ?? fields.at(0);
  }

  private isServiceField(name: string): boolean {
    return this.replicaClass !== undefined && !name.startsWith(`${this.replicaClass}.`);
  }
}

export function withoutClass(field: string): string {
  return field.replace(/^\w+\./, "");
}

/** Returns the fields' values at an event. A name includes its class only if the fields belong to several classes. */
function textsAt(fields: readonly [string, Changes<string>][], place: number): Map<string, string> {
  const isOneClass = new Set(fields.map(([name]) => name.split(".")[0])).size === 1;
  const named = fields.map(([name, texts]) => [isOneClass ? withoutClass(name) : name, texts.at(place)] as const);
  return new Map(named.filter(([, text]) => text !== ""));
}
