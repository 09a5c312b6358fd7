/** The picture that compares the protocols: what four situations cost each of them, measured in runs of the references. */
import { engineOf } from "../../../tester/engine/cluster/cluster";
import { reliable } from "../../../tester/engine/net/profile";
import { LoadedProgram } from "../../../tester/engine/realm/realm";
import { runOnce } from "../../../tester/run/run";
import type { Scenario } from "../../../tester/course/scenario";
import { bankOf } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import { Svg } from "./svg";

/** Runs of which the median is shown. */
const SEEDS = 25;
/** Commands that a server misses while it is away. */
const MISSED = 50;

const PROTOCOLS = [
  { name: "raft", title: "Raft", lab: "2b" },
  { name: "vr", title: "Viewstamped Replication", lab: "vr-1" },
  { name: "px", title: "Multi-Paxos", lab: "px-1" },
] as const;

const SITUATIONS = [
  "The cluster starts, until it has a leader",
  "One command, until every server has applied it",
  "The leader is cut off, until the others have applied a new command",
  `A server comes back, until it has applied the ${MISSED} commands that it missed`,
] as const;

/** What a situation took: virtual time, calls between servers, and the bytes of requests and replies. */
interface Cost {
  ms: number;
  calls: number;
  bytes: number;
}

/** The story of one run, which notes what each situation takes. */
function story(costs: Cost[]): Scenario["body"] {
  return async ({ cluster: verbs, demands }) => {
    const cluster = engineOf(verbs);
    const measure = async (act: () => Promise<unknown>): Promise<void> => {
      const { nowMs, rpcs, bytes } = cluster;
      await act();
      costs.push({ ms: cluster.nowMs - nowMs, calls: cluster.rpcs - rpcs, bytes: cluster.bytes - bytes });
    };
    await measure(() => demands.leader());
    await demands.agree("first");
    await cluster.sleep(500);
    await measure(() => demands.agree("one command"));

    const leader = await demands.leader();
    cluster.disconnect(leader);
    await measure(() => demands.agree("without the leader"));
    cluster.heal();
    await demands.agree("by all");

    const away = cluster.except(await demands.leader())[0];
    cluster.disconnect(away);
    let index = 0;
    for (let i = 0; i < MISSED; i++) index = await demands.agree("while one is away");
    cluster.reconnect(away);
    await measure(() => demands.applied(index));
  };
}

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)];
}

/** For each situation the medians of a protocol's reference. */
async function costsOf({ name, lab }: (typeof PROTOCOLS)[number]): Promise<Cost[]> {
  const loaded = new LoadedProgram(await buildProgram(bankOf(name).variants[0], "raft"));
  const runs: Cost[][] = [];
  for (let seed = 1; seed <= SEEDS; seed++) {
    const costs: Cost[] = [];
    const scene = { lab, name: "comparison", title: "", points: 0, shows: [], servers: 3, network: reliable };
    const { outcome } = await runOnce(loaded, { ...scene, body: story(costs) }, seed, "");
    if (outcome.verdict !== "pass") throw new Error(`${name} fails on seed ${seed} of the comparison`);
    runs.push(costs);
  }
  return SITUATIONS.map((_, i) => {
    const of = (key: keyof Cost): number => median(runs.map((costs) => costs[i][key]));
    return { ms: of("ms"), calls: of("calls"), bytes: of("bytes") };
  });
}

function wordsOf({ ms, calls, bytes }: Cost): string {
  return `${Math.round(ms)} ms, ${calls} calls, ${(bytes / 1_000).toFixed(1)} kB`;
}

/** A row for each situation, and in it a bar for each protocol, as long as the time that it took. */
export async function threeProtocols(): Promise<string> {
  const costs: Cost[][] = [];
  for (const protocol of PROTOCOLS) costs.push(await costsOf(protocol));
  const told = SITUATIONS.map((situation, row) => {
    const each = PROTOCOLS.map(({ title }, i) => `${title} ${wordsOf(costs[i][row])}`);
    return `${situation}: ${each.join("; ")}.`;
  });
  const svg = new Svg(800, "What the same situations cost three protocols", told.join(" "));
  let y = 28;
  for (const [row, situation] of SITUATIONS.entries()) {
    svg.text({ x: 20, y }, situation, "strong");
    const longest = Math.max(...costs.map((each) => each[row].ms));
    for (const [i, { title }] of PROTOCOLS.entries()) {
      y += 24;
      const width = Math.max(3, (costs[i][row].ms / longest) * 330);
      svg.text({ x: 195, y }, title, "end");
      svg.rect({ x: 205, y: y - 12 }, width, 15, `term${i + 1} box`, 2);
      svg.text({ x: 215 + width, y }, wordsOf(costs[i][row]), "soft");
    }
    y += 38;
  }
  return svg.toString(y - 10);
}
