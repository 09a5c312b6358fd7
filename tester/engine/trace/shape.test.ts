import { isEvent } from "./shape";

const SEND = { n: 3, atUs: 10, kind: "send", server: 0, to: 1, call: 1, method: "Raft.x", args: "null" };
const THROW = { n: 3, atUs: 10, kind: "throw", server: 0, error: { how: "throw", text: "x", frames: ["at y"] } };

test.each<[string, object]>([
  ["a send", SEND],
  ["a throw", THROW],
  ["a gap", { ...THROW, error: { ...THROW.error, how: "todo", todo: { lab: "2a", what: "all" } } }],
  ["a save without a snapshot", { n: 0, atUs: 0, kind: "save", server: 0, state: "", sizeBytes: 0 }],
  [
    "an answer of start with no integer",
    { n: 0, atUs: 0, kind: "started", server: 0, index: -1, term: -1, isLeader: false },
  ],
  ["the end", { n: 0, atUs: 0, kind: "end" }],
  ["a field more", { ...SEND, more: {} }],
])("%s is an event", (_, event) => {
  expect(isEvent(event)).toBe(true);
});

test.each<[string, unknown]>([
  ["nothing", null],
  ["a text", "send"],
  ["an unknown kind", { ...SEND, kind: "sent" }],
  ["a kind of every object's", { ...SEND, kind: "constructor" }],
  ["no instant", { ...SEND, atUs: undefined }],
  ["an instant before the run", { ...SEND, atUs: -1 }],
  ["half a microsecond", { ...SEND, atUs: 0.5 }],
  ["a server without a number", { ...SEND, server: "0" }],
  ["a server of which a log would be too wide", { ...SEND, server: 1e9 }],
  ["a method that is none", { ...SEND, method: undefined }],
  ["an error without frames", { ...THROW, error: { how: "throw", text: "x" } }],
  ["an error whose frames are none", { ...THROW, error: { ...THROW.error, frames: [5] } }],
  ["an error that is a text", { ...THROW, error: "x" }],
  ["a field that is every object's", { n: 0, atUs: 0, kind: "log", server: 0, level: "log", text: {}.toString }],
])("%s is not an event", (_, event) => {
  expect(isEvent(event)).toBe(false);
});
