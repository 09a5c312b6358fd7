/** Test helpers that run `raftlab fixed` on three known patches: one that fixes a mutant and two that don't. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { checkEdit } from "../../../tester/extra-runs/search/fixed/with-programs";
import type { FixVerdict } from "../../../tester/extra-runs/search/fixed/fix-check";
import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";
import type { Program } from "../../../tester/engine/runtime/program";
import { compile } from "../../../tester/run/gate/compile";
import type { RunReply } from "../../../tester/run/child/child-messages";
import { Pool } from "../../../tester/run/child/pool";
import { scenariosOf } from "../../../tester/course/registry";
import type { RunName } from "../../../tester/course/run-name";
import { sourcesOf } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Mutant } from "../../programs/change";
import { REFERENCE } from "../../programs/bank";

/**
 * `right` is the reference. `partial` fixes only one server. `masking` changes only the timers, ideally so that the
 * failed run passes.
 */
export const PATCHES = ["right", "partial", "masking"] as const;
type Patch = (typeof PATCHES)[number];

/** The correct answers for each patch. */
const TRUE_WORDS: Readonly<Record<Patch, readonly FixVerdict[]>> = {
  right: ["fixed"],
  partial: ["masked", "unchanged"],
  masking: ["masked", "unchanged"],
};

/** The answer that `raftlab fixed` gave for one patch. */
export interface PatchAnswer {
  mutant: string;
  patch: Patch;
  token: string;
  /** Undefined if there was no answer. */
  answer?: FixVerdict | undefined;
  /** The token of a run that the edited program fails. */
  shows?: string | undefined;
  runs?: number;
  isRight: boolean;
}

/** One seed is enough. The reference also passes the grade tier's seeds, but they take longer. */
const ONE_SEED = { kind: "count", count: 1 } as const;
/** The number of timer settings to try. */
const TIMERS = 8;
/** The number of scenarios to try after the first failing one, in search of one that fails on only some seeds. */
const MORE_SCENARIOS = 8;
/** The number of seeds to try in each scenario. */
const SEEDS = 6;

/**
 * Returns a run that the program fails. It prefers a scenario that fails on only some seeds, because only such a
 * failure can be masked. Otherwise it uses the first scenario that fails.
 */
async function firstFailure(program: Program, lab: Mutant["lab"]): Promise<RunName | undefined> {
  const pool = new Pool(program, 2);
  let first: RunName | undefined;
  let tried = 0;
  try {
    for (const { name } of scenariosOf(lab)) {
      const names = Array.from({ length: SEEDS }, (_, i) => ({ lab, scenario: name, seed: i + 1, edits: "" }));
      const replies = await Promise.all(names.map((each) => pool.run({ ...each, trace: "never" })));
      const failed = names.filter((_, i) => isByLaw(replies[i]));
      if (failed.length > 0 && failed.length <= SEEDS / 2) return failed[0];
      first ??= failed[0];
      if (first !== undefined && ++tried > MORE_SCENARIOS) break;
    }
    return first;
  } finally {
    pool.close();
  }
}

/** Whether a run failed by breaking a law. Runs that the watchdog killed have no trace. */
function isByLaw({ outcome }: RunReply): boolean {
  return outcome.verdict === "fail" && outcome.traceHash !== "";
}

/** Returns the patches to try. With a single server, the partial patch would be a complete fix. */
function patchesIn({ lab, scenario }: RunName): readonly Patch[] {
  const { servers } = scenariosOf(lab).find(({ name }) => name === scenario)!;
  return PATCHES.filter((patch) => patch !== "partial" || servers > 1);
}

/** Applies each patch to a mutant and checks it. Returns an empty list if none of the first seeds fails. */
export async function askAboutPatches(mutant: Mutant, signal: AbortSignal): Promise<PatchAnswer[]> {
  const before = await buildProgram(mutant, "raft");
  const run = await firstFailure(before, mutant.lab);
  const said: PatchAnswer[] = [];
  if (run === undefined) return said;
  for (const patch of patchesIn(run)) {
    const after = await patched(mutant, patch, run);
    const found = await checkEdit(before, after, { failed: run, seeds: ONE_SEED, jobs: 2, signal });
    const token = `${run.lab}/${run.scenario}/${run.seed}`;
    const answer = found.answer;
    const isRight = answer !== undefined && TRUE_WORDS[patch].includes(answer);
    const counts = found.answer && { shows: found.shows?.token, runs: found.runs };
    said.push({ mutant: mutant.name, patch, token, answer, ...counts, isRight });
  }
  return said;
}

async function patched(mutant: Mutant, patch: Patch, run: RunName): Promise<Program> {
  if (patch === "right") return buildProgram(REFERENCE, "raft");
  const wrong = sourcesOf(mutant)["raft.ts"];
  if (patch === "partial") {
    return programOf({ "raft.ts": HEALED_ON_S0, "right.ts": sourcesOf(REFERENCE)["raft.ts"], "wrong.ts": wrong });
  }
  return masked(wrong, run);
}

/**
 * Returns the program with the first timer setting that makes the failed run pass, or with the last setting if none
 * does.
 */
async function masked(wrong: string, run: RunName): Promise<Program> {
  let program!: Program;
  for (let more = 1; more <= TIMERS; more++) {
    program = await programOf({ "raft.ts": withOtherTimers(wrong, more) });
    const pool = new Pool(program, 1);
    const { outcome } = await pool.run({ ...run, trace: "never" }).finally(() => pool.close());
    if (outcome.verdict === "pass") break;
  }
  return program;
}

const HEALED_ON_S0 = `import { Raft as Right } from "./right";
import { Raft as Wrong } from "./wrong";
export const Raft = function (peers, me, persister, applyCh) {
  return new (me === 0 ? Right : Wrong)(peers, me, persister, applyCh);
};
`;

/** Changes the timers. The random election timeouts shift too, or else the same server would always time out first. */
function withOtherTimers(text: string, more: number): string {
  return text
    .replace("Math.random() * spread", `((Math.random() + ${more / (TIMERS + 1)}) % 1) * spread`)
    .replace("HEARTBEAT_MS = 100", `HEARTBEAT_MS = ${100 - more}`)
    .replace("TIMEOUT_MIN_MS = 250", `TIMEOUT_MIN_MS = ${250 + 7 * more}`)
    .replace("TIMEOUT_MAX_MS = 500", `TIMEOUT_MAX_MS = ${500 + 11 * more}`);
}

function programOf(files: Readonly<Record<string, string>>): Promise<Program> {
  return inScratchFolder(async (folder) => {
    for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
    const compiled = await compile(folder, "raft");
    if (compiled.ok) return compiled.program;
    throw new Error(JSON.stringify(compiled.problems));
  });
}

/** Formats the percentage of correct answers, and lists the incorrect ones. */
export function wordsSummary(said: readonly PatchAnswer[]): string {
  const wrong = said.filter(({ isRight }) => !isRight);
  const share = (of: readonly PatchAnswer[]): string => `${of.filter(({ isRight }) => isRight).length} of ${of.length}`;
  const each = PATCHES.map((patch) => `${patch} ${share(said.filter((one) => one.patch === patch))}`).join(", ");
  const percent = said.length === 0 ? "0" : ((100 * (said.length - wrong.length)) / said.length).toFixed(1);
  return [
    `${share(said)} answers are right (${percent} %): ${each}.`,
    ...wrong.map(({ mutant, patch, answer = "no answer", token, shows = "" }) =>
      `  ${mutant}, ${patch}: ${answer} (${token} ${shows})`.trimEnd(),
    ),
  ].join("\n");
}
