/** Text helpers that the terminal report and the HTML page of `raftlab check-history` share. */
import { counted } from "../../base/text/counted";
import { line, type Shown } from "../../base/text/shown";
import type { HistoryReport, PageOperation } from "./history-report";

/** Returns a summary such as `405 operations by 10 clients on 10 keys; 3 never returned`. */
export function formatCounts({ data, model }: Pick<HistoryReport, "data" | "model">): Shown {
  const clients = new Set(data.operations.map(({ client }) => client)).size;
  const open = data.operations.filter(({ to }) => to === null).length;
  const parts = counted(data.parts.length, model === "register" ? "register" : "key");
  const all = line`${counted(data.operations.length, "operation")} by ${counted(clients, "client")} on ${parts}`;
  return open === 0 ? all : line`${all}; ${open} never returned`;
}

/** Formats an operation's range of events: `12–18`, or `12–` if it never returned. */
export function formatSpan({ from, to }: Pick<PageOperation, "from" | "to">): Shown {
  return line`${from}–${to ?? ""}`;
}

/** Shortens a text to `most` characters by replacing its middle with an ellipsis. `most` must be at least 3. */
export function shorten(text: string, most: number): string {
  if (text.length <= most) return text;
  const head = Math.ceil((most - 1) / 2);
  return `${text.slice(0, head)}…${text.slice(text.length - (most - 1 - head))}`;
}

/** Returns the minimal counterexample for the key or register that the report shows first. */
export function smallestOf({ data }: HistoryReport): PageOperation[] {
  return data.operations.filter(({ isSmallest, part }) => isSmallest && part === data.first);
}

/**
 * Returns the operations that couldn't extend the longest valid order, for the key or register that the report shows
 * first.
 */
export function stuckOf({ data }: HistoryReport): PageOperation[] {
  return data.operations.filter(({ isStuck, part }) => isStuck && part === data.first);
}

/** Returns a client's name for use in a sentence: `client 3` or `C0`. */
export function clientName(client: string): string {
  return /^\d/.test(client) ? `client ${client}` : client;
}
