import type { EventData } from "../../engine/trace/event";
import { runEvent } from "../../engine/trace/run-event.fixture";
import { Trace } from "../../engine/trace/trace";
import { findMoments, SYMPTOMS } from "./moments";

const save = (server: number, state: string): EventData => ({ kind: "save", server, state, sizeBytes: state.length });
const start = (server: number, command: string): EventData => ({ kind: "start", server, command });
const apply = (server: number, index: number, command: string): EventData => ({
  kind: "apply",
  server,
  index,
  command,
});
const leads = (server: number, term: number): EventData => ({ kind: "state", server, term, isLeader: true });

function call(number: number, from: number, to: number, args: string, reply: string): EventData[] {
  return [
    { kind: "send", server: from, to, call: number, method: "Raft.any", args },
    { kind: "deliver", server: to, from, call: number, copy: 0 },
    { kind: "answer", server: to, to: from, call: number, reply },
  ];
}

/** Returns the suspicious moments of a three-server trace, each as its kind and its preferred servers. */
function symptoms(events: EventData[], mustSave = true) {
  const trace = new Trace();
  for (const event of [runEvent({}), leads(0, 1), ...events]) trace.record(0, event);
  const found = findMoments(trace.events, mustSave).filter(({ kind }) =>
    (SYMPTOMS as readonly string[]).includes(kind),
  );
  return found.map(({ kind, included }) => `${kind}: ${included.join(" ")}`);
}

const FIRST = [start(0, `"a"`), save(0, `["a"]`), save(1, `["a"]`), apply(0, 1, `"a"`)];

test("an entry saved by a majority isn't suspicious", () => {
  expect(symptoms(FIRST)).toEqual([]);
});

test.each([
  ["as JSON", `["a"]`],
  ["as JSON in a string", JSON.stringify({ log: `["a"]` })],
])("an entry that one of three disks stores %s is suspicious, and the other two are named", (_, state) => {
  expect(symptoms([start(0, `"a"`), save(0, "[]"), save(1, state), save(2, "[]"), apply(0, 1, `"a"`)])).toEqual([
    "applied an entry that few servers had saved: 0 2",
  ]);
});

test("an unreadable save is known to lack commands that were started after it", () => {
  const events = [save(0, "W10="), start(0, `"a"`), save(1, "WyJhIl0="), apply(0, 1, `"a"`)];
  expect(symptoms(events)).toEqual(["applied an entry that few servers had saved: 0 2"]);
  expect(symptoms(events, false)).toEqual([]);
});

test("acknowledging an unsaved entry is suspicious, but rejecting it is not", () => {
  const after = [save(0, `["a","b"]`), save(1, `["a","b"]`), apply(0, 2, `"b"`)];
  expect(symptoms([...FIRST, ...call(1, 0, 2, `["b"]`, `{"ok":true}`), ...after])).toEqual([
    "acknowledged without saving: 0 2",
  ]);
  expect(symptoms([...FIRST, ...call(1, 0, 2, `["b"]`, `{"ok":false}`), ...after])).toEqual([]);
});

test("voting for a candidate that lacks an entry the voter has applied is suspicious", () => {
  const applied = [...FIRST, apply(1, 1, `"a"`)];
  expect(symptoms([...applied, ...call(1, 2, 1, "{}", `{"yes":true}`)])).toEqual([
    "voted for a lagging candidate: 2 1",
  ]);
  expect(symptoms([...applied, save(2, `["a"]`), ...call(1, 2, 1, "{}", `{"yes":true}`)])).toEqual([]);
});

test("events after a kill are ignored", () => {
  expect(symptoms([start(0, `"a"`), save(1, `["a"]`), { kind: "kill", server: 2 }, apply(0, 1, `"a"`)])).toEqual([]);
});

describe("a server that drops a committed entry", () => {
  const DROPPED = ["dropped a committed entry: 2 1"];
  const told = (to: number) => call(to, 0, to, `["a"]`, "1");

  test("is suspicious if a majority then lacks it", () => {
    expect(symptoms([...FIRST, save(1, "[]")])).toEqual(DROPPED);
    expect(symptoms([...FIRST, ...told(2), save(1, "[]")])).toEqual([]);
  });

  test("isn't suspicious if a snapshot replaces the entry", () => {
    const snapshot = { ...save(1, "[]"), snapshot: "s" };
    expect(symptoms([...FIRST, snapshot, save(1, "[]")])).toEqual([]);
  });

  test("shows, without saves, in that it is sent the entry again", () => {
    const committed = [start(0, `"a"`), ...told(1), apply(0, 1, `"a"`)];
    expect(symptoms([...committed, ...told(1)], false)).toEqual(DROPPED);
    expect(symptoms([...committed, ...told(2), ...told(1)], false)).toEqual([]);
  });
});
