import { hasFrameAt, parseFrame, findTopPlace, withPath } from "./stack-frame";

test.each([
  ["at Raft.start (raft.ts:12:3)", "Raft.start", "raft.ts:12:3"],
  ["at async Raft.tick (util/my log.ts:7:1)", "Raft.tick", "util/my log.ts:7:1"],
  ["at wählen.ts:4:9", undefined, "wählen.ts:4:9"],
  ["at Raft.send (raft.ts:5:2), repeatedly", "Raft.send", "raft.ts:5:2"],
  ["at (*Raft).Start (raft/raft.go:88)", "(*Raft).Start", "raft/raft.go:88"],
  ["at Raft.Start (raft/raft (1).go:88)", "Raft.Start", "raft/raft (1).go:88"],
  ["at log (old).ts:4:9", undefined, "log (old).ts:4:9"],
  ["at other.ts:1:1 (raft.ts:2:2)", "other.ts:1:1", "raft.ts:2:2"],
  ["at Array.map (<anonymous>)", undefined, undefined],
])("%j is in %j at %j", (frame, name, place) => {
  expect([parseFrame(frame)?.name, findTopPlace([frame])]).toEqual([name, place]);
});

test("only the frame's own file moves to the folder", () => {
  expect(withPath("at raft.ts:1 (raft.ts:2:2)", (file) => `mine/${file}`)).toBe("at raft.ts:1 (mine/raft.ts:2:2)");
});

test("a line of a file with a similar name is another line", () => {
  expect(hasFrameAt(["at my-raft.ts:12:3"], { file: "raft.ts", line: 12 })).toBe(false);
  expect(hasFrameAt(["at raft.ts:12:3"], { file: "raft.ts", line: 12 })).toBe(true);
});
