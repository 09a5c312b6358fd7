/**
 * Records the playground's scenes from runs of the reference. Students see them, so messages keep only Figure 2's
 * fields.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../tester/base/kit-root";
import { findScenario } from "../../tester/course/registry";
import { LoadedProgram } from "../../tester/engine/runtime/realm";
import type { TraceEvent } from "../../tester/engine/trace/event";
import { parseMoves } from "../../tester/engine/trace/moves";
import { Drive } from "../../tester/playground/hand/drive";
import { SCENES, type DemoScene } from "../../tester/playground/scenes/scene";
import { RunAnimation } from "../../tester/report/cluster-view/run-animation";
import { EXIT } from "../../tester/run/outcome";
import { runOnce } from "../../tester/run/run-once";
import { REFERENCE } from "../programs/bank";
import { buildProgram } from "../programs/build";

const SEED = 1;

/**
 * One step of a scene: its moves in token syntax, and its caption. scenes.test.ts checks that the captions are true.
 */
type Beat = readonly [moves: string, caption: string];

const SCRIPTS: Readonly<Record<string, readonly Beat[]>> = {
  Election: [
    ["w320", "S2's election timer fires first. S2 becomes a candidate in term 1 and asks the others for their votes."],
    ["w160", "A majority votes for S2, so it becomes the leader. Its heartbeats reset the other servers' timers."],
    ["x2_w1", "S2 crashes, and the heartbeats stop."],
    ["w650", "Another server times out and wins the election for term 2."],
  ],
  Partition: [
    ["t0_w60_c0_w160", "S0 is the leader of term 1. All five servers have committed entry 1."],
    ["k0.2_k0.3_k0.4_k1.2_k1.3_k1.4_w1", "The network splits. S0 and S1 can't reach S2, S3 and S4."],
    ["c0_w60", "S0 accepts a command and copies it to S1. Two of five is no majority, so entry 2 isn't committed."],
    ["t3_w60", "The majority elects S3 for term 2. S0 can't hear about it, and still acts as the leader of term 1."],
    ["c3_w160", "S3 accepts a different entry 2 and commits it on three servers."],
    ["a_w250", "The network heals. S0 steps down, and S3's entry replaces the uncommitted entry on S0 and S1."],
  ],
  "Figure 8": [
    ["t1_w60_c1_w160", "All five servers have entry 1. The paper calls them S1 to S5; here they are S0 to S4."],
    ["t0_w60_i2_i3_i4_c0_w40", "(a) S0 is the leader of term 2. Its entry 2 reaches only S1."],
    [
      "x0_a_t4_w60_i4_c4_w30",
      "(b) S0 crashes. S4 wins term 3 and accepts a different entry 2, which reaches no other server.",
    ],
    [
      "x4_a_i3_b0_t0_w40_t0_w160",
      "(c) S4 crashes. S0 restarts, wins term 4 and copies its entry 2 to S2. A majority has the entry, but it isn't committed.",
    ],
    [
      "x0_a_b4_t4_w40_t4_w260",
      "(d) S0 crashes. S4 restarts, wins term 5 and overwrites entry 2. That is safe only because S0 didn't commit it in (c).",
    ],
  ],
};

/** The fields of Figure 2's messages, and of a log entry. */
const PAPER_FIELDS = [
  "term",
  "candidateId",
  "lastLogIndex",
  "lastLogTerm",
  "voteGranted",
  "leaderId",
  "prevLogIndex",
  "prevLogTerm",
  "entries",
  "command",
  "leaderCommit",
  "success",
];

/** Event kinds to leave out, because saved state and console output would reveal how the reference is written. */
const OMITTED = ["save", "log", "end"];

function withPaperFields(event: TraceEvent): TraceEvent {
  const only = (json: string): string => JSON.stringify(JSON.parse(json), PAPER_FIELDS);
  if (event.kind === "send") return { ...event, args: only(event.args) };
  return event.kind === "answer" ? { ...event, reply: only(event.reply) } : event;
}

async function record(program: LoadedProgram, title: string, beats: readonly Beat[]): Promise<DemoScene> {
  const movesOf = (count: number): string =>
    beats
      .slice(0, count)
      .map(([moves]) => moves)
      .join("_");
  const { outcome, trace } = await runOnce(
    program,
    findScenario("2c", "by-hand-5")!,
    SEED,
    `u${movesOf(beats.length)}`,
  );
  if (outcome.verdict !== "pass") throw new Error(`the reference doesn't pass the scene "${title}"`);
  const events = trace.events
    .filter(({ kind }) => !OMITTED.includes(kind))
    .map((event, n) => ({ ...withPaperFields(event), n }));
  const { notablePlaces } = RunAnimation.of(events);
  const story = beats.map(([, text], i) => {
    const { endUs } = Drive.of(parseMoves(movesOf(i + 1))!);
    return { place: notablePlaces.findLast((place) => events[place].atUs < endUs)!, text, kind: "event" as const };
  });
  return { title, story, events };
}

export async function writeScenes(): Promise<number> {
  const program = new LoadedProgram(await buildProgram(REFERENCE, "raft"));
  const scenes: DemoScene[] = [];
  for (const [title, beats] of Object.entries(SCRIPTS)) scenes.push(await record(program, title, beats));
  // One event per line keeps diffs readable.
  writeFileSync(join(kitRoot(), SCENES), `${JSON.stringify(scenes).replace(/\{"(n|place|title)":/g, "\n$&")}\n`);
  for (const { title, events } of scenes) process.stdout.write(`${title}: ${events.length} events\n`);
  return EXIT.pass;
}
