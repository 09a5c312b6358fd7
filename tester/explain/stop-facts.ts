/** Collects facts about a run that an error or an exceeded budget has stopped. They hold for every protocol. */
import { counted } from "../base/text/counted";
import { isTrigger, type Trigger } from "../engine/trace/turns";
import { methodName, type EventOf, type TraceEvent } from "../engine/trace/event";
import type { Violation } from "../laws/violation";
import type { Fact } from "./diagnosis";
import { pendingTimers, TraceIndex } from "./trace-index";

/** A server that only has an election timer and a timer for each peer stays below this. */
const PENDING_MIN = 20;

export function collectStopFacts(events: readonly TraceEvent[], { n }: Violation): Fact[] {
  const last = events.at(n);
  if (last?.kind !== "throw" && last?.kind !== "overrun") return [];
  const run = new TraceIndex(events.slice(0, n));
  const own = run.between(last.server);
  const name = run.name(last.server);
  if (last.kind === "throw") return describeFailedCall(run, own.findLast(isTrigger));
  return ["bytes", "volume"].includes(last.budget)
    ? describeSizes(own, name)
    : describePendingTimers(pendingTimers(own), name);
}

function describeFailedCall({ calls, name }: TraceIndex, trigger: Trigger | undefined): Fact[] {
  const send = trigger?.kind === "noreply" ? calls.get(trigger.call)?.send : undefined;
  if (send === undefined) return [];
  const call = `${name(send.server)}'s ${methodName(send.method)} call to ${name(send.to)}`;
  return [{ kind: "failed-call", text: `Right before the error, ${call} failed, so there was no reply.` }];
}

function describeSizes(own: readonly TraceEvent[], name: string): Fact[] {
  const sends = own.filter((event) => event.kind === "send");
  const [largest] = sends.sort((a, b) => b.args.length - a.args.length);
  const saves = own.filter((event) => event.kind === "save");
  const texts = [
    largest && `${name}'s largest request, ${methodName(largest.method)}, had ${largest.args.length} characters.`,
    saves.length > 0 &&
      `${name} saved ${counted(saves.length, "time")}, most recently ${saves.at(-1)!.sizeBytes} bytes.`,
  ];
  return texts.flatMap((text) => (text ? { kind: "sizes", text } : []));
}

function describePendingTimers(pending: readonly EventOf<"arm">[], name: string): Fact[] {
  if (pending.length < PENDING_MIN) return [];
  const delays = [...new Set(pending.map(({ delayUs }) => Math.round(delayUs / 1_000)))].sort((a, b) => a - b);
  const range = delays.length === 1 ? `${delays[0]}` : `${delays[0]} to ${delays.at(-1)}`;
  return [{ kind: "pending-timers", text: `${name} has ${pending.length} pending timers, set for ${range} ms.` }];
}
