import type { EventData } from "../trace/event";
import { Budget, type BudgetName } from "./budget";
import { echoing, planned, playExactly, type Behaviour } from "./lone-cluster.fixture";

// The limits come from docs/students/limits.md.
test.each<[BudgetName, number, string, string]>([
  ["timers", 20_000, "timers set within one second", "setInterval"],
  ["calls", 10_000, "calls sent within one second", "retried"],
  ["bytes", 200_000_000, "bytes sent within one second", "whole log"],
  ["effects", 100_000, "messages, saves and timers within one second", "loop"],
  ["logs", 5_000, "lines printed within one second", "console.log"],
  ["logBytes", 4_000_000, "characters printed within one second", "prints"],
  ["events", 200_000, "events in one run", "restarts itself"],
])("the budget %s allows %i %s, and records one overrun", (name, limit, unit, hint) => {
  const recorded: EventData[] = [];
  const meter = new Budget(2, (event) => void recorded.push(event))[name];
  meter.spend(limit, 999_999);
  if (name !== "events") meter.spend(limit, 1_000_000);
  expect(recorded).toEqual([]);
  const words = { unit: expect.stringContaining(unit), hint: expect.stringContaining(hint) };
  for (let i = 0; i < 2; i++) {
    meter.spend(1, 1_999_999);
    expect(recorded).toEqual([{ kind: "overrun", server: 2, budget: name, limit, ...words }]);
  }
});

test("a second is busy from 500 timers and calls on", () => {
  const budget = new Budget(0, () => undefined);
  for (const [second, calls] of [200, 199, 201].entries()) {
    budget.timers.spend(300, second * 1_000_000);
    budget.calls.spend(calls, second * 1_000_000);
  }
  expect(budget.busy).toEqual([
    { second: 0, timers: 300, calls: 200 },
    { second: 2, timers: 300, calls: 201 },
  ]);
});

test.each([
  [{}, 1, 5],
  [{ limitsPrints: true } as const, 0, 0],
])("a realm with the traits %j is charged for its own work", async (mailbox, logs, logBytes) => {
  const caller = planned({ 0: [[1, ["send", 1, 1, "Raft.x", "123"], ["log", "log", "hello"]]] });
  const behaviour: Behaviour = (boot) => (boot.me === 0 ? caller : echoing)(boot);
  const begins = jest.spyOn(Budget.prototype, "beginSecond");
  const budgets = begins.mock.contexts as Budget[];
  await playExactly(behaviour, (cluster) => cluster.sleep(9), { servers: 2, mailbox }).finally(() =>
    begins.mockRestore(),
  );
  const names: BudgetName[] = ["events", "effects", "timers", "calls", "bytes", "logs", "logBytes"];
  expect(budgets.map((budget) => names.map((name) => budget[name].spent))).toEqual([
    [3, 3, 1, 1, 3, logs, logBytes],
    [2, 1, 0, 0, 3, 0, 0],
  ]);
});
