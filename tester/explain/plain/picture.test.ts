import type { EventData } from "../../engine/trace/event";
import { Trace } from "../../engine/trace/trace";
import { pictureOf } from "../pictures";

const EVENTS: EventData[] = [
  { kind: "boot", server: 0, incarnation: 1 },
  { kind: "state", server: 0, term: 4, isLeader: true },
  { kind: "apply", server: 0, index: 2, command: "1" },
  { kind: "fault", verb: "disconnect", fault: 1, nodes: [0], text: "disconnect S0" },
];

test("a protocol without its own picture gets a generic one based on the interface", () => {
  const picture = pictureOf("a-later-one");
  const servers = picture.servers(2);
  const trace = new Trace();
  for (const event of EVENTS) servers.take(trace.record(0, event), []);
  const [first, second] = servers.states;
  expect(first).toMatchObject({ isUp: true, isCut: true, role: { value: "leader" }, term: { value: 4 } });
  expect(picture.factsOf(first, String).map(({ name, text }) => [name, text.value])).toEqual([
    ["role", "leader"],
    ["term", "4"],
    ["applied", "2"],
  ]);
  expect(picture.factsOf(second, String).every(({ text }) => text.value === undefined)).toBe(true);
});

test("messages are shown verbatim", () => {
  const { labelOf } = pictureOf("plain");
  expect(labelOf({ method: "Replica.alive", part: "request", json: '{"from":1}' })).toBe('alive {"from":1}');
  expect(labelOf({ method: "Replica.alive", part: "reply", json: '{"voteGranted":true}' })).toBe(
    '→ {"voteGranted":true}',
  );
});
