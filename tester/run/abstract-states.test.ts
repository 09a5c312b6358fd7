import type { EventData } from "../engine/trace/event";
import { Trace } from "../engine/trace/trace";
import { collectAbstractStates } from "./abstract-states";

const boot = (server: number): EventData => ({ kind: "boot", server, incarnation: 1 });
const leads = (server: number): EventData => ({ kind: "state", server, term: 1, isLeader: true });

function abstractStates(
  events: readonly EventData[],
  faultsAtUs: readonly number[] = [],
): { id: number; fault: number }[] {
  const trace = new Trace();
  for (const [i, event] of events.entries()) trace.record(i * 1_000, event);
  return collectAbstractStates(trace, 3, faultsAtUs);
}

const ids = (events: readonly EventData[]): number[] => abstractStates(events).map(({ id }) => id);

test("abstract states ignore server identity, and each is reported once", () => {
  const boots = [0, 1, 2].map(boot);
  expect(ids([...boots, leads(0)])).toEqual(ids([...boots, leads(2)]));
  expect(ids([...boots, leads(0), leads(0)])).toHaveLength(4);
});

test("each abstract state records the random fault during which it occurred", () => {
  expect(abstractStates([0, 1, 2].map(boot), [1_000, 2_000]).map(({ fault }) => fault)).toEqual([0, 1, 2]);
});
