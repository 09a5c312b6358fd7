import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Effect, EventIn } from "../../engine/runtime/mailbox";
import { LawWatch } from "./law-watch";
import { RecordWriter, type RecordedHead } from "./record";

const folder = mkdtempSync(join(tmpdir(), "watch-"));
afterAll(() => rmSync(folder, { recursive: true }));

const HEAD = {
  facts: { lab: "2a", servers: 3, seed: 1, maxRaftState: -1 },
  program: { protocol: "plain", role: "raft" },
} as RecordedHead;

test("two leaders in one term are reported as soon as no earlier event can arrive", () => {
  const files = [0, 1].map((node) => join(folder, `${node}.jsonl`));
  const writers = files.map((file) => new RecordWriter(file));
  const watch = new LawWatch(HEAD);
  const write = (node: number, atUs: number, ...effects: Effect[]): void => {
    const isBoot = atUs < 10;
    const event: EventIn = isBoot ? ["boot", "{}"] : ["fire", 1];
    writers[node].append({ kind: "turn", atUs, node, event, effects, incarnation: isBoot ? 1 : undefined });
  };
  const look = (...doneUs: number[]): string | undefined =>
    watch.checkNewLines(
      files.map((file, node) => ({ file, doneUs: doneUs[node] })),
      1_000,
    ).breach?.law;
  write(0, 1);
  write(1, 2);
  write(0, 20, ["state", 7, true]);
  expect(look(20, 2)).toBeUndefined();
  write(1, 30, ["state", 7, true]);
  // S1 could still be killed in the middle of its last event.
  expect(look(40, 30)).toBeUndefined();
  // Both servers have finished all their events.
  expect(look(50, 50)).toBe("one-leader-a-term");
  for (const writer of writers) writer.close();
});
