/** An index of the clients' operations and RPCs, for the goals of Labs 1, 4 and 5. */
import type { NodeId, RunView } from "raftlab/kit";
import { fieldsOf } from "../versioned/history";
import { serversIn } from "./history";

/**
 * A client's operation. `began` and `ended` are event numbers. An event that never happened has the number Infinity.
 */
export interface ClientOperation {
  client: NodeId;
  op: string;
  began: number;
  ended: number;
  rpcs: ClientRpc[];
}

/** An RPC of an operation. `sent`, `delivered` and `answered` are event numbers, and ignore duplicates. */
export interface ClientRpc {
  operation: ClientOperation;
  call: number;
  to: NodeId;
  method: string;
  args: string;
  sent: number;
  delivered: number;
  answered: number;
  reply?: string;
  lost?: "request" | "reply";
  /** The deliveries of duplicates. */
  copies: { server: NodeId; n: number }[];
}

interface ClientIndex {
  operations: ClientOperation[];
  rpcs: ClientRpc[];
}

const NEVER = Infinity;
const indexes = new WeakMap<RunView, ClientIndex>();

export function clientsIn(run: RunView): ClientIndex {
  if (!indexes.has(run)) indexes.set(run, indexOf(run));
  return indexes.get(run)!;
}

function indexOf({ events }: RunView): ClientIndex {
  const operations: ClientOperation[] = [];
  const latest = new Map<NodeId, ClientOperation>();
  const rpcs = new Map<number, ClientRpc>();
  for (const event of events) {
    if (event.kind === "invoke") {
      operations.push({ client: event.server, op: event.op, began: event.n, ended: NEVER, rpcs: [] });
      latest.set(event.server, operations.at(-1)!);
    } else if (event.kind === "ok") latest.get(event.server)!.ended = event.n;
    else if (event.kind === "send" && latest.has(event.server)) {
      const operation = latest.get(event.server)!;
      const { call, to, method, args, n: sent } = event;
      rpcs.set(call, { operation, call, to, method, args, sent, delivered: NEVER, answered: NEVER, copies: [] });
      operation.rpcs.push(rpcs.get(call)!);
    } else if ("call" in event && rpcs.has(event.call)) update(rpcs.get(event.call)!, event);
  }
  return { operations, rpcs: [...rpcs.values()] };
}

function update(rpc: ClientRpc, event: RunView["events"][number]): void {
  if (event.kind === "deliver" && event.copy > 0) rpc.copies.push(event);
  if (event.kind === "deliver" && event.copy === 0) rpc.delivered = event.n;
  if (event.kind === "answer" && rpc.reply === undefined) {
    rpc.answered = event.n;
    rpc.reply = event.reply;
  }
  if (event.kind === "lose" && event.why !== "late" && (event.part === "reply" || rpc.delivered === NEVER))
    rpc.lost ??= event.part;
}

export function statusOf({ reply = "null" }: ClientRpc): unknown {
  return fieldsOf(JSON.parse(reply)).status;
}

/** Whether a server handled the request, instead of sending the client elsewhere. */
export function isServed(rpc: ClientRpc): boolean {
  return rpc.reply !== undefined && !String(statusOf(rpc)).startsWith("ErrWrong");
}

/** Returns the operation's next RPC of the same method that was served. */
export function retryOf({ operation, method, sent }: ClientRpc): ClientRpc | undefined {
  return operation.rpcs.find((each) => each.sent > sent && each.method === method && isServed(each));
}

export function msBetween({ events }: RunView, first: number, second: number): number {
  return ((events[second] ?? events.at(-1)).atUs - events[first]?.atUs) / 1_000;
}

export function hasOwnMessages(run: RunView): boolean {
  return run.all("run")[0].facts.hasOwnMessages === true;
}

/** Returns the servers of a server's group. A run without groups has only one. */
export function groupOf(run: RunView, server: NodeId): readonly NodeId[] {
  const group = run.all("run")[0].facts.groups?.find(({ servers }) => servers.includes(server));
  return group?.servers ?? serversIn(run);
}

/** Whether the RPCs were lost one after another until one got through, at least `ms` after the first loss. */
export function outlasts(run: RunView, rpcs: readonly ClientRpc[], ms: number): boolean {
  let firstLoss: number | undefined;
  for (const { sent, delivered } of rpcs) {
    if (delivered === NEVER) firstLoss ??= sent;
    else if (firstLoss !== undefined && msBetween(run, firstLoss, delivered) >= ms) return true;
    else firstLoss = undefined;
  }
  return false;
}
