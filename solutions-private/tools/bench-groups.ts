/** Measures whether an event costs more in a run with more groups. */
import { findScenario } from "../../tester/course/registry";
import type { Scenario } from "../../tester/course/scenario";
import type { Mailbox } from "../../tester/engine/runtime/mailbox";
import { LoadedProgram } from "../../tester/engine/runtime/realm";
import { EXIT } from "../../tester/run/outcome";
import { runOnce } from "../../tester/run/run-once";
import { buildProgram } from "../programs/build";
import { variants } from "../programs/versioned/variants";
import { say } from "./commands";
import { spreadOf, startTimer } from "./timer";

const COUNTS = [3, 10, 30];
const ROUNDS = 9;

/**
 * How long the servers run. It is the same for every number of groups, so that V8's warm-up affects all runs equally.
 */
const LIFE_MS = 6_000;
const OPERATIONS_PER_GROUP = 2;

/**
 * Every group elects a leader and sends heartbeats, while a clerk writes. With no operations, the run only boots the
 * servers.
 */
function makeScenario(count: number, operations: number): Scenario {
  const groups = Array.from({ length: count }, (_, i) => ({ name: `G${i + 1}`, size: 3 }));
  const config = { num: 1, shards: new Array<string>(12).fill("G1"), groups: { G1: ["S1", "S2", "S3"] } };
  return {
    ...findScenario("5a", "one-group")!,
    shows: [],
    servers: 1 + 3 * count,
    groups: [{ name: "store", size: 1, runs: "store" }, ...groups],
    async body({ cluster, clients }) {
      await (await clients.other("controller")).ask("initConfig", config);
      const clerk = await clients.clerk();
      for (let i = 0; i < operations; i++) {
        await clerk.ask("put", "k", `v${i}`, i);
        await cluster.sleep(LIFE_MS / operations);
      }
    },
  };
}

/** A run's number of events, and its wall time inside and outside the servers' realms. */
interface Cost {
  events: number;
  insideMs: number;
  outsideMs: number;
}

async function costOf(program: LoadedProgram, story: Scenario, seed: number): Promise<Cost> {
  let insideMs = 0;
  const wrapMailbox = (realm: Mailbox): Mailbox => ({
    deliver(nowUs, event) {
      insideMs -= performance.now();
      realm.deliver(nowUs, event);
    },
    collect() {
      const effects = realm.collect();
      insideMs += performance.now();
      return effects;
    },
  });
  const elapsedMs = startTimer();
  const { outcome } = await runOnce(program, story, seed, "", { wrapMailbox });
  if (outcome.verdict !== "pass") throw new Error(`the reference fails: ${outcome.violation?.what}`);
  return { events: outcome.stats.events, insideMs, outsideMs: elapsedMs() - insideMs };
}

/** Returns the cost of a run minus the cost of booting its servers. */
async function costAfterBoots(program: LoadedProgram, count: number, seed: number): Promise<Cost> {
  const boot = await costOf(program, makeScenario(count, 0), seed);
  const whole = await costOf(program, makeScenario(count, OPERATIONS_PER_GROUP * count), seed);
  const more = (name: keyof Cost): number => whole[name] - boot[name];
  return { events: more("events"), insideMs: more("insideMs"), outsideMs: more("outsideMs") };
}

/**
 * Prints the median time per event for each number of groups. Their runs are interleaved. Run this on an idle machine.
 */
export async function benchGroups(): Promise<number> {
  const program = new LoadedProgram(await buildProgram(variants[0], "sharded"));
  const samples = COUNTS.map((): Cost[] => []);
  say("groups  events    µs per event: in tester  in the servers");
  for (let seed = 0; seed <= ROUNDS; seed++)
    for (const [i, count] of COUNTS.entries()) samples[i].push(await costAfterBoots(program, count, seed));
  // Skip each first sample, which only warms up V8.
  for (const [i, [, ...costs]] of samples.entries()) {
    const us = (name: keyof Cost): string =>
      spreadOf(costs, (cost) => (1_000 * cost[name]) / cost.events).median.toFixed(1);
    const cells = [COUNTS[i], spreadOf(costs, ({ events }) => events).median, us("outsideMs"), us("insideMs")];
    say(cells.map((cell, column) => String(cell).padStart([6, 8, 27, 16][column])).join(""));
  }
  return EXIT.pass;
}
