/**
 * Node is the specification of a realm: the simulator may choose an order of callbacks only where Node's order varies.
 *
 * The test checks generated programs against rules of order that mention no clock, and checks those rules against the
 * real Node. Comparing two orders directly would fail on a busy machine.
 */
import { execFileSync } from "node:child_process";
import * as fc from "fast-check";
import { reliable } from "../net/profile";
import { programOf, raftWith } from "../runtime/lone-server.fixture";
import type { Bootable } from "../runtime/mailbox";
import { LoadedProgram } from "../runtime/realm";
import { parseEdits } from "../trace/edit";
import { Edits } from "../trace/edits";
import { anyProgram, INTERPRETER, type ProgramStep } from "./async-programs.fixture";
import { monitorOf } from "./lone-cluster.fixture";
import { ClusterEngine } from "./cluster";
import { forbiddenIn, type HistoryLine } from "./node-order.fixture";
import { draw } from "../../dev/draw.fixture";

const IN_REALM = `handlers = [];
  requestVote(number) { this.handlers[number - 1](); }
  start(program) {
    const call = (handler) => this.peers[0].call("Raft.requestVote", this.handlers.push(handler));
    interpret(program, (entry) => console.log(JSON.stringify(entry)), call);
    return { index: 1, term: 1, isLeader: true };
  }`;

/**
 * Runs the programs one after another. The file system supplies the inputs, and every other program pauses now and
 * then.
 */
const IN_NODE = `${INTERPRETER}
  const { readFileSync, stat } = require("node:fs");
  const programs = JSON.parse(readFileSync(0, "utf8")), histories = [];
  const call = (handler) => new Promise((resolve) => stat(".", () => { handler(); stat(".", resolve); }));
  const pause = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2);
  const note = (entry) => histories.at(-1).push(entry) % 13 === 0 && histories.length % 2 === 0 && pause();
  (function next() {
    if (programs.length === 0) return console.log(JSON.stringify(histories));
    histories.push([]);
    stat(".", () => interpret(programs.shift(), note, call));
    process.once("beforeExit", next);
  })();`;

function inNode(programs: ProgramStep[][]): HistoryLine[][] {
  const options = { input: JSON.stringify(programs), encoding: "utf8", maxBuffer: Infinity } as const;
  return JSON.parse(execFileSync(process.execPath, ["--no-warnings", "-e", IN_NODE], options)) as HistoryLine[][];
}

interface OrderSchedule {
  seed: number;
  edits: string;
  /** The server pauses once its history has `after` entries. */
  pause: { after: number; forMs: number } | null;
}

const anySchedule: fc.Arbitrary<OrderSchedule> = fc.record({
  seed: fc.nat(),
  edits: fc.constantFrom("", "", "", "e0.2", "e0.3,e0.6"),
  pause: fc.option(fc.record({ after: fc.nat(40), forMs: fc.nat(25) }), { freq: 2 }),
});

async function simulateRun(
  loaded: Bootable,
  program: ProgramStep[],
  { seed, edits, pause }: OrderSchedule,
): Promise<HistoryLine[]> {
  const history: HistoryLine[] = [];
  const cluster = new ClusterEngine({
    seed,
    servers: 1,
    network: reliable,
    progress: monitorOf({ servers: 1, network: reliable }),
    role: "raft",
    unreachableMaxMs: 6_999,
    edits: new Edits(parseEdits(edits)),
    realm: () => loaded.realm(),
    record: (event) => {
      if (event.kind === "throw") throw new Error(event.error.text);
      if (event.kind === "log") history.push(JSON.parse(event.text) as HistoryLine);
    },
  });
  const script = async (): Promise<void> => {
    await cluster.bootAll();
    await cluster.start(0, program);
    if (pause === null) return;
    await cluster.until(() => history.length >= pause.after, 100);
    cluster.pause(0);
    await cluster.sleep(pause.forMs);
    cluster.resume(0);
  };
  await Promise.all([script(), cluster.sim.run()]);
  return history;
}

test("generated programs show no order that Node forbids, even with pauses and early timers", async () => {
  const loaded = new LoadedProgram(await programOf({ "raft.ts": raftWith(IN_REALM, INTERPRETER) }));
  let entries = 0;
  const followsNode = fc.property(anyProgram, anySchedule, async (program, schedule) => {
    const history = await simulateRun(loaded, program, schedule);
    entries += history.length;
    expect(forbiddenIn(history)).toBeUndefined();
  });
  await fc.assert(followsNode, { numRuns: 500, seed: 1 });
  expect(entries).toBeGreaterThan(12_500);
});

test("the rules allow what Node itself does", () => {
  const histories = inNode(draw(anyProgram, { numRuns: 200, seed: 2 }));
  expect(histories.flat().length).toBeGreaterThan(1_000);
  expect(histories.filter(forbiddenIn).map((history) => [forbiddenIn(history), history.join(" ")])).toEqual([]);
});

// A word sets a callback, a number runs one, and a minus sign clears one.
test.each([
  ["immediate immediate 1 0", "immediate 1 overtakes immediate 0"],
  ["timer:1.9 timer:0 1 0", "timer 1 overtakes timer 0"],
  ["timer:1 timer:2 1 0", "timer 1 overtakes timer 0"],
  ["timer:0 immediate 0 1", "timer 0 overtakes immediate 1"],
  ["input immediate 0 1", "input 0 overtakes immediate 1"],
  ["timer:0 0 timer:0 immediate 1 2", "timer 1 overtakes immediate 2"],
  ["input immediate immediate 1 0 2", "input 0 overtakes immediate 2"],
  ["immediate microtask 0 1", "immediate 0 overtakes microtask 1"],
  ["microtask microtask 1 0", "microtask 1 overtakes microtask 0"],
  ["timer:1 -0 0", "0 runs although it isn't set"],
  ["timer:1", "timer 0 never runs"],
  ["immediate 0 immediate timer:0 2 1", undefined],
  ["timer:0 0 microtask 1 immediate timer:0 3 2", undefined],
  ["timer:2 timer:1 timer:2 0 2 1", undefined],
])("the rules judge %s", (text, expected) => {
  let count = 0;
  const history = text.split(" ").map((word) => {
    if (/^[a-z]/.test(word)) return ["set", count++, ...word.split(":")];
    return [word.startsWith("-") ? "clear" : "run", Math.abs(Number(word))];
  });
  expect(forbiddenIn(history as HistoryLine[])).toBe(expected);
});
