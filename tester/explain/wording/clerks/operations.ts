/** Names the operations and requests of a service's clients. */
import { brief } from "../../../engine/trace/brief";
import { type TraceEvent, methodName, type EventOf } from "../../../engine/trace/event";
import { parseFields } from "../../../engine/trace/json-text";
import { argumentsOf } from "../../../engine/trace/operations";
import { stringsCarriedBy, type ServiceOperation, type Try } from "../../service/service-run";
import { methodText } from "../story/phrases";
import type { Names } from "../wording";

/** `C1's append of "x"`, `C0's get of "key"` or `C2's acquire`. */
export function describeOperation(
  { invoke: { server, op, key, value = key, args } }: ServiceOperation,
  { name }: Names,
): string {
  return `${name(server)}'s ${op}${args === undefined ? ` of ${JSON.stringify(value)}` : ""}`;
}

/** `C0's get`. An operation of a later lab may send several kinds of request, so there it is the method. */
export function nameRequest({ operation: { invoke }, send }: Try, { name }: Names): string {
  return `${name(send.server)}'s ${invoke.args === undefined ? invoke.op : methodName(send.method)}`;
}

/** `C0's get("x")` */
export function describeRequest(attempt: Try, names: Names): string {
  const { invoke } = attempt.operation;
  const values = invoke.args === undefined ? argumentsOf(invoke) : Object.values(parseFields(attempt.send.args));
  return `${nameRequest(attempt, names)}(${brief(values.map((each) => brief(JSON.stringify(each), 20)).join(", "), 44)})`;
}

/** `submit("put", "k", "v")`: a request's method, and the operation's strings that it carries. */
export function describeClientRequest(send: EventOf<"send">, invoke: EventOf<"invoke">): string {
  const carried = stringsCarriedBy(send, invoke).map((text) => brief(text, 20));
  return carried.length === 0 ? methodText(send) : `${methodText(send)}(${carried.join(", ")})`;
}

/** The trace shows that a service had a snapshot to load, but not whether it loaded it. */
export function describeRestore({ kind }: TraceEvent): string {
  return kind === "boot" ? "restarts with a saved snapshot" : "delivers a snapshot to its service";
}
