/** Guesses why a get read a wrong value: a write took effect twice or in the wrong way, or the server was behind. */
import type { EventOf } from "../../engine/trace/event";
import type { Violation } from "../../laws/violation";
import { type Guess, guess } from "./mistakes";
import type { ServiceOperation, ServiceRun } from "./service-run";

/** An operation that has returned. */
export type Returned = ServiceOperation & { ok: EventOf<"ok"> };

/** Whether a write's value is unique: no other value and no key contains it. */
function isDistinct(run: ServiceRun, value: string): boolean {
  const texts = run.operations.flatMap(({ invoke }) => [invoke.key, invoke.value ?? ""]);
  return texts.filter((text) => text.includes(value)).length === 1;
}

/**
 * Returns another write to the same key, if it lies between two entries of this write and the value that was `read`
 * suggests that both were executed. Either a repeated put erased the other write, or a repeated append reappeared after
 * a put.
 */
function findWriteBetween(run: ServiceRun, write: ServiceOperation, indices: number[], read: string) {
  return run.operations.find(({ invoke: { key, op, value = "" }, entries: [first] }) => {
    const isBetween = first?.index > indices[0] && first.index < indices[indices.length - 1];
    if (key !== write.invoke.key || !isBetween) return false;
    return write.invoke.op === "put" ? !read.includes(value) : op === "put" && read.startsWith(value);
  });
}

/** Detects a result that suggests that a write took effect twice. Only two copies in the result prove it. */
export function findRepeatedWrite(run: ServiceRun, write: ServiceOperation, { ok, endedBy }: Returned): Guess {
  const { op, value = "", n: begun } = write.invoke;
  const read = ok.value ?? "";
  const entries = write.entries.filter(({ n }) => n < ok.n);
  const indices = entries.map(({ index }) => index);
  const times = read.split(value).length - 1;
  const between = times === 1 ? findWriteBetween(run, write, indices, read) : undefined;
  const isTwice = between !== undefined || (times > 1 && op === "append");
  if (!isTwice || !isDistinct(run, value)) return undefined;
  const restore = endedBy && run.restoreBefore(endedBy.answer.server, ok.n);
  const isRestored = restore !== undefined && restore.n > (entries[0]?.n ?? begun);
  const rule = isRestored ? "snapshot-holds-the-service" : "operation-executed-once";
  // The trace doesn't show which server executed which of the entries, so the event is the get's result.
  return guess(rule, ok, { kind: "write-repeated", write, indices, between, read }, "repeated");
}

export function findPutThatAppended(run: ServiceRun, write: ServiceOperation, { ok }: Returned): Guess {
  const { op, value = "" } = write.invoke;
  const read = ok.value ?? "";
  if (op !== "put" || read.indexOf(value) <= 0 || !isDistinct(run, value)) return undefined;
  return guess("operations-mean-what-they-say", ok, { kind: "put-adds-to-old-value", write, read });
}

/** Detects a get served by a server that is cut off or behind, or that restored its state from a snapshot. */
export function findStaleRead(run: ServiceRun, get: Returned, { law }: Violation): Guess {
  const answer = get.endedBy?.answer;
  if (answer === undefined) return undefined;
  if (law === "no-answer-without-majority")
    return guess("reads-see-all-writes", answer, { kind: "reads-while-cut-off", get });
  const missed = run.findMissedWrite(get);
  const applied = run.appliedBy(answer.server, answer.n);
  if (missed !== undefined && applied !== undefined && applied < missed.entries[0].index)
    return guess("reads-see-all-writes", answer, { kind: "reads-while-behind", applied, missed });
  const restore = run.restoreBefore(answer.server, answer.n);
  if (restore === undefined || restore.n < (missed?.entries[0].n ?? 0)) return undefined;
  return guess("snapshot-holds-the-service", restore, { kind: "reads-after-restore", restore, answer });
}
