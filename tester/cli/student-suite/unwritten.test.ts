import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Trace } from "../../engine/trace/trace";
import type { RunOutcome } from "../../run/outcome";
import { buildFirstEvent } from "../../run/first-event";
import { ToyFolders } from "../../run/toy.fixture";
import { findFirstGap, findGapBehind, isUnwritten } from "./unwritten";

const folders = new ToyFolders();
afterAll(() => folders.remove());

test("an unwritten kill isn't blamed for a failure, but an unwritten persist is", () => {
  const impl = folders.add('todo("2b", "Raft.kill");\ntodo("2c", "Raft.persist");');
  expect(["2b", "2c"].map((lab) => findFirstGap(impl, lab, "raft")?.todo?.what)).toEqual([undefined, "Raft.persist"]);
});

test.each([
  [1, undefined],
  [2, "Raft.persist"],
])("a failure in a server's life number %d names the gap %s", (incarnation, what) => {
  const impl = folders.add('todo("2d", "Raft.snapshot");\ntodo("2c", "Raft.persist");');
  const trace = new Trace();
  const program = { protocol: "raft" } as Parameters<typeof buildFirstEvent>[2];
  trace.record(0, buildFirstEvent({ lab: "3a", name: "x", shows: [] }, { seed: 1, edits: "", servers: 3 }, program));
  trace.record(0, { kind: "boot", server: 0, incarnation });
  expect(findGapBehind(impl, { shown: {} as RunOutcome, trace: trace.jsonl() }, "raft")?.todo?.what).toBe(what);
});

test("a lab part is unwritten if it has a gap, or depends on a part that has one", () => {
  const impl = folders.add('todo("2b", "Raft.start");');
  expect(["2a", "2b", "2c"].map((lab) => isUnwritten(impl, lab, "raft"))).toEqual([false, true, true]);
});

test.each([
  ["without Raft", undefined],
  ["next to an unwritten Raft", 'todo("2b", "Raft.start");'],
])("only the gaps of the protocol that runs count, %s", (_, raft) => {
  const impl = folders.add(raft);
  writeFileSync(join(impl, "replica.ts"), 'todo("vr-2", "Replica.recover");');
  expect(["vr-1", "vr-2", "3a"].map((lab) => isUnwritten(impl, lab, "vr"))).toEqual([false, true, true]);
  expect(isUnwritten(folders.add(raft), "3a", "vr")).toBe(false);
  expect(findFirstGap(impl, "vr-2", "vr")?.todo?.what).toBe("Replica.recover");
});
