import type { EventData } from "../engine/trace/event";
import { Trace } from "../engine/trace/trace";
import { situationsIn } from "./situations";

const boot = (server: number): EventData => ({ kind: "boot", server, incarnation: 1 });
const leads = (server: number): EventData => ({ kind: "state", server, term: 1, isLeader: true });

function situations(events: readonly EventData[], faultsAtUs: readonly number[] = []): { id: number; fault: number }[] {
  const trace = new Trace();
  for (const [i, event] of events.entries()) trace.record(i * 1_000, event);
  return situationsIn(trace, 3, faultsAtUs);
}

const ids = (events: readonly EventData[]): number[] => situations(events).map(({ id }) => id);

test("situations ignore server identity, and each is reported once", () => {
  const boots = [0, 1, 2].map(boot);
  expect(ids([...boots, leads(0)])).toEqual(ids([...boots, leads(2)]));
  expect(ids([...boots, leads(0), leads(0)])).toHaveLength(4);
});

test("each situation records the random fault during which it occurred", () => {
  expect(situations([0, 1, 2].map(boot), [1_000, 2_000]).map(({ fault }) => fault)).toEqual([0, 1, 2]);
});
