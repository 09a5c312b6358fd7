import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { compileOwn } from "../../../tester/cli/own/compile-own";
import { findByHandScenario, handRulesOf, handSetupOf } from "../../../tester/course/by-hand";
import { allowedMoves, byHandName } from "../../../tester/course/hand-rules";
import { findScenario, labPart, protocolOfLab } from "../../../tester/course/registry";
import { sampleOf } from "../../../tester/dev/sample.fixture";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { Randomness } from "../../../tester/engine/sim/random";
import type { TraceEvent } from "../../../tester/engine/trace/event";
import { parseMoves, formatMoves, type Move } from "../../../tester/engine/trace/moves";
import { generateTestFile } from "../../../tester/playground/hand/test-file";
import { protocolOf } from "../../../tester/protocols/protocols";
import { compile } from "../../../tester/run/gate/compile";
import { loadOwnTest } from "../../../tester/run/own-scenarios/own-test";
import { runOnce } from "../../../tester/run/run-once";
import { allMutants, bankOf, REFERENCE } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Changed } from "../../programs/change";
import { assembleVersionedReference } from "../../../tester/dev/versioned-reference.fixture";

const root = mkdtempSync(join(tmpdir(), "by-hand-"));
afterAll(() => rmSync(root, { recursive: true }));

async function load(changed: Changed, lab: string): Promise<LoadedProgram> {
  return new LoadedProgram(await buildProgram(changed, labPart(lab).role));
}

async function play(program: LoadedProgram, lab: string, servers: number, text: string, seed = 1) {
  const { outcome, trace } = await runOnce(program, findScenario(lab, byHandName(servers))!, seed, `u${text}`);
  return { outcome, events: trace.events };
}

/** Returns random moves of every kind. Many of them are invalid in the current state. */
function randomMoves(seed: number, servers: number): Move[] {
  const rng = new Randomness(seed).stream("scenario");
  const node = (): number => rng.int(0, servers + 1);
  const link = () => ({ from: node(), to: node() });
  const atNode = ["crash", "restart", "restart", "pause", "resume", "resume", "timeOut", "command", "command"] as const;
  const draws: (() => Move)[] = [
    () => ({ kind: "wait", us: rng.pick([1_500, 7_000, 40_000, 300_000]) }),
    () => ({ kind: "wait", us: rng.int(1, 30_000) }),
    () => ({ kind: rng.pick(atNode), node: node() }),
    () => ({ kind: rng.pick([...atNode, "snapshot", "disconnect", "reconnect"] as const), node: node() }),
    () => rng.pick<Move>([{ kind: "heal" }, { kind: rng.pick(["cut", "cutOneWay", "mend"] as const), ...link() }]),
    () => ({ kind: rng.pick(["hold", "drop"] as const), ...link(), newer: rng.pick([0, 0, 1]) }),
    () => ({ kind: rng.pick(["release", "discard"] as const), hold: rng.int(0, 5) }),
    () => ({ kind: "ask", node: servers + rng.int(0, 1), op: "append", args: ["x", `"${rng.int(0, 999)}"\n`] }),
    () => ({ kind: "ask", node: servers + rng.int(0, 1), op: "get", args: ["x"] }),
  ];
  const clerk: Move = { kind: "clerk", client: "" };
  return [clerk, clerk, { kind: "wait", us: 900_000 }, ...Array.from({ length: 150 }, () => rng.pick(draws)())];
}

/**
 * Checks that a correct program passes these moves and that the saved test produces the same events. Returns the
 * events.
 */
async function expectRepeated(
  program: LoadedProgram,
  lab: string,
  servers: number,
  given: Move[],
): Promise<TraceEvent[]> {
  const part = labPart(lab);
  const seed = servers;
  const { outcome, events } = await play(program, lab, servers, formatMoves(given), seed);
  expect([outcome.token, outcome.violation]).toEqual([outcome.token, undefined]);
  const moves = allowedMoves(given, handRulesOf(part), servers);
  const forgets = protocolOf(protocolOfLab(lab)).differences?.forgets !== undefined;
  const setting = handSetupOf(part, servers);
  const file = `my-tests/${lab}/t${seed}.ts`;
  mkdirSync(join(root, "my-tests", lab), { recursive: true });
  writeFileSync(
    join(root, file),
    generateTestFile({ lab, name: "t", title: 'a "title" */', seed, setting, moves, forgets }),
  );
  const saved = await runOnce(program, loadOwnTest(lab, `my-t${seed}`, compileOwn(root, file)), seed, "");
  expect(saved.trace.events.slice(1)).toEqual(events.slice(1));
  return events;
}

test.each(["2a", "2d", "3b", "vr-2", "px-2"])(
  "in %s, a saved test repeats the events of its token, and the reference passes both",
  async (lab) => {
    const program = await load(bankOf(protocolOfLab(lab)).variants[0], lab);
    for (const servers of [3, 5]) await expectRepeated(program, lab, servers, randomMoves(servers, servers));
  },
);

test("a saved test also repeats a run with groups and a controller, and the store never restarts", async () => {
  const compiled = await compile(assembleVersionedReference(), labPart("5a").role);
  if (!compiled.ok) throw new Error("it doesn't compile");
  const config = { num: 1, shards: Array.from({ length: 12 }, () => "G1"), groups: { G1: ["S1", "S2", "S3"] } };
  const second: Move = { kind: "wait", us: 1_000_000 };
  const events = await expectRepeated(new LoadedProgram(compiled.program), "5a", 4, [
    { kind: "clerk", client: "controller" },
    { kind: "ask", node: 4, op: "initConfig", args: [config] },
    second,
    { kind: "clerk", client: "" },
    { kind: "ask", node: 5, op: "put", args: ["k", "v", 0] },
    second,
    ...parseMoves("x0_x1_b0_b1_w100")!,
  ]);
  expect(events.filter(({ kind }) => kind === "ok")).toHaveLength(2);
  expect(events.filter((event) => event.kind === "boot" && event.incarnation === 2)).toMatchObject([{ server: 1 }]);
});

test("no correct program fails under random moves", async () => {
  for (const lab of ["2d", "3b", "vr-2", "px-2"])
    for (const [seed, variant] of sampleOf([...bankOf(protocolOfLab(lab)).variants.entries()], 20)) {
      const servers = 3 + (seed % 3);
      const { outcome } = await play(
        await load(variant, lab),
        lab,
        servers,
        formatMoves(randomMoves(seed, servers)),
        seed,
      );
      expect([variant.name, outcome.token, outcome.violation]).toEqual([variant.name, outcome.token, undefined]);
    }
});

describe("a move", () => {
  let reference: LoadedProgram;
  beforeAll(async () => (reference = await load(REFERENCE, "2c")));
  const eventsOf = async (text: string, lab = "2c"): Promise<TraceEvent[]> =>
    (await play(reference, lab, 3, text)).events;
  const arrivals = (events: TraceEvent[]): string[] =>
    events.flatMap((event) => (event.kind === "deliver" && event.server === 1 ? `${event.call}` : []));

  test("fires a timer without any time passing", async () => {
    const events = await eventsOf("w1_t2_w30");
    expect(events.find(({ kind }) => kind === "send")).toMatchObject({ server: 2, atUs: 1_000 });
    expect(events.find((event) => event.kind === "state" && event.isLeader)).toMatchObject({ server: 2, term: 1 });
  });

  test("holds, releases or drops one message without affecting others on its link", async () => {
    const two = "w1_t0_w50_c0_w5_c0";
    const [first, second] = arrivals(await eventsOf(`${two}_w13`)).slice(-2);
    const after = async (moves: string): Promise<string[]> =>
      arrivals(await eventsOf(`${two}_${moves}`)).filter((call) => call === first || call === second);
    expect(await after("h0.1.1_w40")).toEqual([second]);
    expect(await after("h0.1.1_w20_f0_w20")).toEqual([second, first]);
    expect(await after("h0.1.1_w20_l0_w20")).toEqual([second]);
    expect(await after("d0.1.0_w40")).toEqual([first]);
  });

  test("is skipped if it needs a later lab part or its target doesn't exist", async () => {
    const plain = (await eventsOf("w400_x1_w100", "2a")).slice(1);
    expect((await eventsOf("w400_x1_b1_c0_c2_s0_x3_k0.9_f0_n_q3.get.x_w100", "2a")).slice(1)).toEqual(plain);
  });
});

const FIGURE_8 = "w1_t0_w50_i2_i3_i4_c0_w50_x0_a_t4_w50_i4_c4_x4_w20_a_b0_t0_w30_t0_w100_x0_b4_t4_w30_t4_w100_c4_w300";

test("a hand-driven Figure 8 fails a Raft that counts replicas of old-term entries, but no correct one", async () => {
  const wrong = await load(
    allMutants.find(({ name }) => name === "older-term-committed-by-counting")!,
    "2c",
  );
  const story = findByHandScenario(labPart("2c"), byHandName(5), parseMoves(FIGURE_8))!;
  const verdictOf = async (program: LoadedProgram, seed: number): Promise<string> =>
    (await runOnce(program, { ...findScenario("2c", byHandName(5))!, ...story }, seed, "")).outcome.verdict;
  const reference = await load(REFERENCE, "2c");
  for (const seed of [1, 2, 3])
    expect([await verdictOf(wrong, seed), await verdictOf(reference, seed)]).toEqual(["fail", "pass"]);
});
