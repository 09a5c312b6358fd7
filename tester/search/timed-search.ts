/** Runs a guided search on a program for a given time, and keeps what it has learned for the next time. */
import { join } from "node:path";
import { BUILT } from "../base/outputs";
import { GuidedSearch, walksOf, type Knowledge, type Story } from "./guided-search";
import { projectRoot } from "../base/kit-root";
import { GivenUp } from "../base/fault";
import { kitIdentity } from "../run/kit-identity";
import type { RunReply } from "../run/child/child-messages";
import { Pool } from "../run/child/pool";
import { scenariosOf } from "../course/registry";
import type { Thoroughness } from "../run/thoroughness";
import type { RunName } from "../course/token";
import { Randomness } from "../engine/sim/random";
import type { Scenario } from "../course/choose-tests";
import type { Program } from "../engine/realm/program";
import { Checkpoint } from "../base/checkpoint";

/** Runs that are drawn at a time. The search learns only between batches, so the number of jobs doesn't change it. */
const BATCH = 16;

/** What a search came to. */
export interface Searched extends Thoroughness {
  failed?: RunReply | undefined;
  unknown: number;
}

interface SearchPlan {
  /** Tells this search from others of the same program. */
  name: string;
  forMs: number;
  jobs: number;
  signal: AbortSignal;
  /** Ignore what an earlier search has learned. */
  isFresh: boolean;
  progress(doneS: number, totalS: number): void;
}

export async function searchProgram(
  program: Program,
  chosen: readonly Scenario[],
  plan: SearchPlan,
): Promise<Searched> {
  const { forMs } = plan;
  const pool = new Pool(program, plan.jobs);
  plan.signal.addEventListener("abort", () => pool.close());
  const file = `${program.hash.slice(0, 12)}-${plan.name.replace(/\W/g, "-")}.json`;
  const kept = new Checkpoint<Knowledge>(join(projectRoot(), BUILT, "search", file), kitIdentity().hash);
  const known = plan.isFresh ? undefined : kept.read();
  const endsAtMs = performance.now() + forMs;
  const run = (name: RunName): Promise<RunReply> => pool.run({ ...name, trace: "unless passed", situations: true });
  const guided = new GuidedSearch(groupsOf(chosen), new Randomness(known?.runs ?? 0).stream("search"), known);
  // Each test runs once first: its failure is easier to read than a walk's.
  let names = chosen.map(({ lab, name: scenario }): RunName => ({
    lab,
    scenario,
    seed: 1 + (known?.runs ?? 0),
    edits: "",
  }));
  let [unknown, failed]: [number, RunReply | undefined] = [0, undefined];
  try {
    do {
      const replies = await Promise.all(names.map(run));
      unknown += replies.filter(({ outcome }) => outcome.verdict === "unknown").length;
      failed = replies.find(({ outcome }) => outcome.verdict === "fail" || outcome.verdict === "not-started");
      for (const [i, name] of names.entries()) guided.learn(name, replies[i].situations ?? []);
      if (failed !== undefined) break;
      names = Array.from({ length: BATCH }, guided.next.bind(guided));
      plan.progress(Math.round((forMs - endsAtMs + performance.now()) / 1_000), Math.round(forMs / 1_000));
    } while (performance.now() < endsAtMs);
  } catch (error) {
    if (!(error instanceof GivenUp)) throw error;
  } finally {
    pool.close();
    kept.write(guided.knowledge);
  }
  return { ...guided.thoroughness, unknown, failed };
}

/** The tests, and the walks of lab parts that were chosen as a whole. */
function groupsOf(chosen: readonly Scenario[]): Story[][] {
  const labs = [...new Set(chosen.map(({ lab }) => lab))];
  const walks = labs.filter((lab) => scenariosOf(lab).every((test) => chosen.includes(test))).flatMap(walksOf);
  const tests = chosen.map(({ lab, name: scenario }) => ({ lab, scenario }));
  return walks.length === 0 ? [tests] : [tests, walks];
}
