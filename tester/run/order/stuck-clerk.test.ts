import { BUDGETS, type BudgetName } from "../../engine/cluster/budget";
import type { TraceEvent } from "../../engine/trace/event";
import { findStuckClerk } from "./stuck-clerk";

/** A clerk has waited for 9 s, when S0 prints `lines` lines in one turn, and exceeds a budget. */
function traceOf(budget: BudgetName, requests: number, lines: number): TraceEvent[] {
  const events = [
    { kind: "run", servers: 1 },
    { kind: "invoke", server: 1, op: "get" },
    ...Array.from({ length: requests }, (_, call) => ({ kind: "send", server: 1, to: 0, call })),
    { kind: "fire", server: 0 },
    ...Array.from({ length: lines }, () => ({ kind: "log", server: 0 })),
    { kind: "overrun", server: 0, budget, ...BUDGETS[budget], atUs: 9_000_000 },
  ];
  return events.map((event, n) => ({ n, atUs: 0, ...event }) as TraceEvent);
}

test.each([
  ["events", 4, 1, true],
  ["volume", 4, 1, true],
  ["timers", 4, 1, false],
  ["logs", 250, 1, true],
  ["logs", 250, 5_000, false],
] as const)(
  "over the %s budget, %i requests and %i lines in a turn name the clerk: %s",
  (budget, requests, lines, isNamed) => {
    expect(findStuckClerk(traceOf(budget, requests, lines)) !== undefined).toBe(isNamed);
  },
);
