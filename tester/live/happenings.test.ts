import { sealed } from "./frame";
import { Happenings } from "./happenings";

test("a page gets each event once, and a page opened later gets the events that are still relevant", () => {
  const happenings = new Happenings(() => 0);
  happenings.add({ kind: "boot", server: 0, incarnation: 1 });
  const { next } = happenings.since(-1);
  const args = sealed({ call: "0.1.1", sentAtUs: 0, json: '{"term":1}' });
  const send = (call: number) => happenings.addSealed({ kind: "send", server: 0, to: 1, call, method: "Raft.x", args });
  send(0);
  expect(happenings.since(next)).toMatchObject({ isAnew: false, events: [{ kind: "send", args: '{"term":1}' }] });
  for (let call = 1; call < 20_000; call++) send(call);
  const late = happenings.since(next);
  expect([late.isAnew, late.events[0].kind, late.events.length < 5_000]).toEqual([true, "boot", true]);
  expect(happenings.since(late.next - 1).events).toMatchObject([{ call: 19_999 }]);
  expect(happenings.since(late.next).events).toEqual([]);
});

test("changes in a node's reported timers become events", () => {
  const happenings = new Happenings(() => 0);
  for (const timer of [1, 1, 2]) happenings.addTold({ node: 0, atUs: 0, effects: [], timers: [[timer, 300]] });
  expect(happenings.since(0).events).toMatchObject([
    { kind: "arm", timer: 1 },
    { kind: "arm", timer: 2 },
    { kind: "disarm", timer: 1 },
  ]);
});
