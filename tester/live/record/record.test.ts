import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Effect } from "../../engine/runtime/mailbox";
import { completeRecord, readRecord, RecordWriter, type RecordedTurn } from "./record";

let folder: string;
let file: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "record-"));
  file = join(folder, "record.jsonl");
});
afterEach(() => rmSync(folder, { recursive: true }));

const save = (state: string): Effect => ["save", state, undefined];
const send = (call: number): Effect => ["send", call, 1, "Raft.requestVote", "{}"];
const turn = (atUs: number, effects: Effect[], saves?: number): RecordedTurn => {
  return { kind: "turn", atUs, node: 0, event: ["operation", 1, "get", "x", undefined], effects, saves };
};

function write(...turns: RecordedTurn[]): void {
  const writer = new RecordWriter(file);
  for (const each of turns) writer.append(each);
  writer.close();
}

const instants = (): number[] => [...readRecord(file)].map(({ atUs }) => atUs);

test("appended events are read back unchanged, and a new writer continues the record", () => {
  write(turn(1, [save("é")], 1));
  write(turn(2, [send(1)]));
  expect([...readRecord(file)]).toEqual([turn(1, [save("é")], 1), turn(2, [send(1)])]);
});

test("an incomplete last line is discarded", () => {
  write(turn(1, []), turn(2, []));
  appendFileSync(file, readFileSync(file, "utf8").slice(0, 40));
  expect(completeRecord(file, 0)).toBe(2);
  write(turn(3, []));
  expect(instants()).toEqual([1, 2, 3]);
});

test.each([
  [7, undefined],
  [6, 3],
  [5, 1],
])("with %i saves on the disk, %s effects of the last event happened", (onDisk, kept) => {
  write(turn(1, [send(1), save("a"), send(2), save("b"), send(3)], 7));
  completeRecord(file, onDisk);
  completeRecord(file, onDisk);
  expect([...readRecord(file)]).toMatchObject([{ effects: { length: 5 } }]);
  expect([...readRecord(file)].map((line) => (line as RecordedTurn).kept)).toEqual([kept]);
});

test("a modified record is rejected", () => {
  write(turn(1, []), turn(2, []));
  writeFileSync(file, readFileSync(file, "utf8").replace('"atUs":1', '"atUs":0'));
  expect(() => instants()).toThrow("was changed after the run");
});

test("a long record is read in chunks", () => {
  const long = "x".repeat(700_000);
  write(turn(1, [save(long)]), turn(2, [save(long)]), turn(3, []));
  expect(instants()).toEqual([1, 2, 3]);
  expect(completeRecord(file, 9)).toBe(3);
});

test("repeated saves are recorded as deltas", () => {
  const log = Array.from({ length: 200 }, (_, i) => `{"term":1,"command":"${i}"}`);
  const states = log.map((_, i) => `{"log":[${log.slice(0, i).join(",")}],"term":${i}}`);
  const turns = states.map((state, i) => turn(i, [["save", state, i % 3 === 0 ? `snapshot ${i}` : undefined]]));
  const boot: RecordedTurn = { ...turn(300, [save("aba")]), event: ["boot", "{}"] };
  write(...turns, boot, turn(301, [save("ababa"), save(""), save("x")]));
  expect([...readRecord(file)]).toEqual([...turns, boot, turn(301, [save("ababa"), save(""), save("x")])]);
  expect(readFileSync(file, "utf8").length).toBeLessThan(50_000);
});
