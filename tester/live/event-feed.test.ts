import { packEnvelope } from "./node-messages";
import { EventFeed } from "./event-feed";

test("a page gets each event once, and a page opened later gets the events that are still relevant", () => {
  const feed = new EventFeed(() => 0);
  feed.add({ kind: "boot", server: 0, incarnation: 1 });
  const { next } = feed.since(-1);
  const args = packEnvelope({ call: "0.1.1", sentAtUs: 0, json: '{"term":1}' });
  const send = (call: number) => feed.addEnveloped({ kind: "send", server: 0, to: 1, call, method: "Raft.x", args });
  send(0);
  expect(feed.since(next)).toMatchObject({ isAnew: false, events: [{ kind: "send", args: '{"term":1}' }] });
  for (let call = 1; call < 20_000; call++) send(call);
  const late = feed.since(next);
  expect([late.isAnew, late.events[0].kind, late.events.length < 5_000]).toEqual([true, "boot", true]);
  expect(feed.since(late.next - 1).events).toMatchObject([{ call: 19_999 }]);
  expect(feed.since(late.next).events).toEqual([]);
});

test("changes in a node's reported timers become events", () => {
  const feed = new EventFeed(() => 0);
  for (const timer of [1, 1, 2]) feed.addOutput({ node: 0, atUs: 0, effects: [], timers: [[timer, 300]] });
  expect(feed.since(0).events).toMatchObject([
    { kind: "arm", timer: 1 },
    { kind: "arm", timer: 2 },
    { kind: "disarm", timer: 1 },
  ]);
});
