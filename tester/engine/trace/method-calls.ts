/** Records and formats the tester's calls to a replica's methods, using the table in replica-methods.ts. */
import type { NodeId, TraceEvent } from "./event";
import {
  REPLICA_METHODS,
  type CalledMethod,
  type MethodCall,
  type MethodCalled,
  type MethodParameter,
} from "./replica-methods";

export const CALLED_METHODS = Object.keys(REPLICA_METHODS).filter((name) => name !== "getState") as CalledMethod[];

const KINDS: ReadonlySet<string> = new Set(CALLED_METHODS);

export function isMethodCall(event: TraceEvent): event is TraceEvent & MethodCalled {
  return KINDS.has(event.kind);
}

export function parametersOf(name: CalledMethod): readonly MethodParameter[] {
  return REPLICA_METHODS[name].takes;
}

/** Returns one row per method, to be spread into a table that is keyed by event kind. */
export function perMethod<const Row>(rowOf: (name: CalledMethod) => Row): Record<CalledMethod, Row> {
  return Object.fromEntries(CALLED_METHODS.map((name) => [name, rowOf(name)])) as Record<CalledMethod, Row>;
}

export function buildCallEvent(server: NodeId, call: MethodCall): MethodCalled {
  const event: Record<string, unknown> = { kind: call[0], server };
  parametersOf(call[0]).forEach(([name], i) => (event[name] = call[i + 1]));
  return event as MethodCalled;
}

/** Formats a call as source code, such as `snapshot(7, "…")`. */
export function formatMethodCall(event: MethodCalled): string {
  const fields: Readonly<Record<string, unknown>> = event;
  const args = parametersOf(event.kind).map(([name, type]) =>
    type === "Json" ? fields[name] : JSON.stringify(fields[name]),
  );
  return `${event.kind}(${args.join(", ")})`;
}
