import { join } from "node:path";
import { programOf, raftWith, withFolder } from "../../engine/runtime/lone-server.fixture";
import type { Boot } from "../../engine/runtime/mailbox";
import { LoadedProgram } from "../../engine/runtime/realm";
import { Randomness } from "../../engine/sim/random";
import { readRecord, RecordWriter } from "../record/record";
import { replayRecord } from "../record/replay";
import { LiveNode } from "./node";
import { steadyUs, WallClock } from "./wall-clock";

const MEMBERS = `begin() {
  setTimeout(() => { console.log("b"); setImmediate(() => console.log("d")); }, 1.9);
  setTimeout(() => console.log("c"), 0);
  setImmediate(() => console.log("a"));
}`;

/** Runs the program in real time, records it in `file`, and returns its four lines. */
async function runLive(file: string): Promise<string[]> {
  const program = await programOf({ "raft.ts": raftWith(MEMBERS) });
  const record = new RecordWriter(file);
  const facts = { lab: "2c", servers: 1, seed: 1, maxRaftState: -1 };
  record.append({ kind: "head", atUs: 0, format: "raftlab/live/1", facts, program });
  const clock = new WallClock(steadyUs());
  const printed: string[] = [];
  const node = new LiveNode(0, new LoadedProgram(program).realm(), {
    clock,
    record,
    disk: undefined,
    later: (work) => void (queue = queue.then(work)),
    sendOutput: ({ effects }) => {
      for (const effect of effects) if (effect[0] === "log") printed.push(effect[2]);
      if (printed.length === 4) clock.stop();
    },
  });
  const boot: Boot = { role: "raft", servers: 1, me: 0, maxRaftState: -1, dice: new Randomness(1).entropy(0, 1) };
  let queue = node.turn(["boot", JSON.stringify(boot)], { incarnation: 1 });
  await clock.run();
  record.close();
  return printed;
}

test("a live node runs timers and immediates in Node's order", async () => {
  expect(await withFolder({}, (dir) => runLive(join(dir, "record")))).toEqual(["a", "b", "c", "d"]);
});

test.each([
  [0, 5],
  [1_000, 5],
  [2_000, 0],
])("a record that gives an immediate %i µs replays %i events", (delayUs, events) =>
  withFolder({}, async (dir) => {
    await runLive(join(dir, "record"));
    const copy = new RecordWriter(join(dir, "copy"));
    for (const line of readRecord(join(dir, "record"))) {
      for (const effect of line.kind === "turn" ? line.effects : []) if (effect[0] === "arm") effect[2] ||= delayUs;
      copy.append(line);
    }
    copy.close();
    expect(await replayRecord(join(dir, "copy"))).toMatchObject({ events });
  }),
);
