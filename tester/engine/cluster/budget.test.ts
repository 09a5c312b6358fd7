import type { EventData } from "../trace/event";
import { Budget, type BudgetName } from "./budget";
import {
  echoing,
  followPlans,
  playExactly,
  state,
  type Behaviour,
  type ScriptedEffects,
  type Plans,
} from "./lone-cluster.fixture";

// The limits come from docs/students/debugging.md.
test.each<[Exclude<BudgetName, "volume">, number, string]>([
  ["timers", 20_000, "timers set within one second"],
  ["calls", 10_000, "calls sent within one second"],
  ["bytes", 200_000_000, "bytes sent within one second"],
  ["effects", 100_000, "messages, saves and timers within one second"],
  ["logs", 5_000, "lines printed within one second"],
  ["logBytes", 4_000_000, "characters printed within one second"],
  ["terms", 100, "changes of term within one second"],
  ["events", 200_000, "events in one run"],
])("the budget %s allows %i %s, and records one overrun", (name, limit, unit) => {
  const recorded: EventData[] = [];
  const meter = new Budget(2, (event) => void recorded.push(event))[name];
  meter.spend(limit, 999_999);
  if (name !== "events") meter.spend(limit, 1_000_000);
  expect(recorded).toEqual([]);
  const words = { unit: expect.stringContaining(unit), hint: "" };
  for (let i = 0; i < 2; i++) {
    meter.spend(1, 1_999_999);
    expect(recorded).toEqual([{ kind: "overrun", server: 2, budget: name, limit, ...words }]);
  }
});

test("a second is busy from 500 calls on, however many timers it has", () => {
  const budget = new Budget(0, () => undefined);
  for (const [second, calls] of [500, 499, 501].entries()) {
    budget.timers.spend(300, second * 1_000_000);
    budget.calls.spend(calls, second * 1_000_000);
  }
  expect(budget.busy).toEqual([
    { second: 0, timers: 300, calls: 500 },
    { second: 2, timers: 300, calls: 501 },
  ]);
});

test.each([
  [{}, 1, 5],
  [{ limitsPrints: true } as const, 0, 0],
])("a realm with the traits %j is charged for its own work", async (mailbox, logs, logBytes) => {
  const caller = followPlans({ 0: [[1, ["send", 1, 1, "Raft.x", "123"], ["log", "log", "hello"]]] });
  const behaviour: Behaviour = (boot) => (boot.me === 0 ? caller : echoing)(boot);
  const begins = jest.spyOn(Budget.prototype, "beginSecond");
  const budgets = begins.mock.contexts as Budget[];
  await playExactly(behaviour, (cluster) => cluster.sleep(9), { servers: 2, mailbox }).finally(() =>
    begins.mockRestore(),
  );
  const names = ["events", "effects", "timers", "calls", "bytes", "logs", "logBytes"] as const;
  expect(budgets.map((budget) => names.map((name) => budget[name].spent))).toEqual([
    [3, 3, 1, 1, 3, logs, logBytes],
    [2, 1, 0, 0, 3, 0, 0],
  ]);
});

const terms = (count: number) => Array.from({ length: count }, (_, i) => [1 + i, state(i + 1, false)] as const);
const LARGE = "x".repeat(1_000_000);
const saves = (count: number) =>
  Array.from({ length: count }, (_, i) => [1 + i, ["save", LARGE]] as ScriptedEffects[number]);

test.each<[Plans, string[]]>([
  [{ 0: terms(100), 1: terms(100) }, []],
  [{ 0: terms(101) }, ["terms"]],
  [{ 0: saves(150), 1: saves(150) }, []],
  [{ 0: saves(150), 1: saves(151) }, ["volume"]],
])("the budgets count a server's terms and all servers' saves (case %#)", async (plans, overruns) => {
  const lone = await playExactly(followPlans(plans), (cluster) => cluster.sleep(200));
  expect(lone.events("overrun").map(({ budget }) => budget)).toEqual(overruns);
});

test("the terms that a server goes through as it resumes don't count", async () => {
  const lone = await playExactly(followPlans({ 0: terms(150) }), async (cluster) => {
    cluster.pause(0);
    await cluster.sleep(200);
    cluster.resume(0);
    await cluster.sleep(5);
    expect(cluster.server(0).term).toBe(150);
  });
  expect(lone.events("overrun")).toEqual([]);
});

test("under a heavy load, prints beyond the budget are dropped until the next second", async () => {
  const line = ["log", "log", "x".repeat(1_000)];
  const plans = {
    0: [
      [1, ...Array<string[]>(4_500).fill(line)],
      [1_001, line],
    ],
  } as Plans;
  const lone = await playExactly(followPlans(plans), (cluster) => cluster.sleep(1_100), { dropsExcessPrints: true });
  expect([lone.events("overrun").length, lone.events("log").length]).toEqual([0, 4_001]);
});
