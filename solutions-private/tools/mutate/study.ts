/** Runs a sample of a correct program's mutants and stores each result in a journal. */
import { readFileSync } from "node:fs";
import { KitError } from "../../../tester/base/fault";
import { Journal } from "../../../tester/base/journal";
import { labPart } from "../../../tester/course/registry";
import { parseToken } from "../../../tester/course/token";
import type { ExplainedResult } from "../../../tester/explain/explain";
import type { RunRequest } from "../../../tester/run/child/child-messages";
import { SpareChildren } from "../../../tester/run/child/spare-children";
import { kitIdentity } from "../../../tester/run/kit-identity";
import { UNCONFINED } from "../../../tester/run/sandbox/sandbox";
import { runCampaign } from "../campaign";
import type { Mutant, Mutation } from "./mutations";
import { cover, likeliestFirst, probesOf, reaches, type Covered } from "./reach";
import { isShown, saidOf, type ReportedFailure } from "./score";
import type { Subject } from "./subject";
import { Trial } from "./trial";
import { sha256 } from "../../../tester/base/platform/sha256";

/**
 * `capped`: the mutant passed every run that `effort` allowed, but some runs were skipped. `error`: the kit itself
 * failed.
 */
export const FATES = ["failed", "survived", "capped", "unreached", "ill-typed", "error"] as const;

/** The result of one mutant, as stored in the journal. */
export interface Entry extends Mutation {
  fate: (typeof FATES)[number];
  /** The type error or internal error. */
  problem?: string;
  /** The number of runs and their CPU time. */
  runs?: number;
  cpuMs?: number;
  /** The token of the failed run, if the diagnosis wasn't scored. */
  token?: string;
  said?: ReportedFailure;
  /** Whether the source lines that the diagnosis shows (`said.lines`) contain the mutation. */
  isShown?: boolean;
  /** A hash of the kit and the planned runs. If the hash changes, a mutant that survived is tried again. */
  triedWith: string;
  /** A hash of the code that diagnosed the failure. If the hash changes, the failure is scored again. */
  scoredWith?: string;
}

export interface Plan {
  runs: readonly RunRequest[];
  /** The percentage of the runs' total cost that may be spent on a surviving mutant. */
  effort: number;
  /** The study stops after this many mutants have failed. */
  failing: number;
  /** Whether to only rescore failures that were scored before, and skip all other mutants. */
  onlyRescores: boolean;
  /** Whether to score the diagnosis of each failure. If false, any failing run is enough. */
  scores: boolean;
  jobs: number;
  /** The `performance.now()` time after which no mutant starts. */
  deadlineMs: number;
  signal: AbortSignal;
}

export function hashOf(value: unknown): string {
  return sha256([JSON.stringify(value)]).slice(0, 12);
}

/** Opens the journal of a program's mutants. It starts over if the program has changed. */
export function journalOf(file: string, { files, protocol }: Subject, isFresh: boolean): Journal<Entry> {
  const head = { format: "raftlab/mutations/1", program: hashOf([files, protocol]) };
  return new Journal(file, { head, keyOf: ({ id }) => id, read: (value) => value as Entry }, isFresh);
}

export class Study {
  private readonly children = new SpareChildren(UNCONFINED);
  private readonly triedWith: string;
  /** Identifies the version of the diagnosis, which is bundled into this tool. */
  private readonly scoredWith = hashOf(readFileSync(__filename, "utf8"));
  private covered: Promise<Covered[]> | undefined;

  /** @param mutants the mutants, in sampling order */
  constructor(
    private readonly subject: Subject,
    private readonly mutants: readonly Mutant[],
    private readonly journal: Journal<Entry>,
    private readonly plan: Plan,
  ) {
    this.triedWith = hashOf([kitIdentity().hash, plan.runs, plan.effort]);
  }

  /**
   * Returns the entries up to failure number `plan.failing`. It drops later ones, which vary with the number of jobs.
   */
  entries(): Entry[] {
    const all = this.mutants.flatMap(({ mutation }) => this.journal.get(mutation.id) ?? []);
    const last = all.filter(({ fate }) => fate === "failed")[this.plan.failing - 1];
    return last === undefined ? all : all.slice(0, all.indexOf(last) + 1);
  }

  /** Returns whether the study finished. */
  async run(tell: (tried: number, failed: number) => void): Promise<boolean> {
    const { jobs, failing, deadlineMs, signal } = this.plan;
    const total = this.mutants.length;
    let tried = 0;
    let failed = 0;
    const work = async (mutant: Mutant): Promise<void> => {
      const step = this.stepFor(mutant);
      if (step !== undefined) this.journal.add(await this.take(step, mutant));
      if (this.journal.get(mutant.mutation.id)?.fate === "failed") failed++;
      tell(++tried, failed);
    };
    const stopsAt = (mutant: Mutant): boolean =>
      failed >= failing || (performance.now() >= deadlineMs && this.stepFor(mutant) !== undefined);
    const bar =
      failing < total ? { unit: "failing mutants", total: failing, done: () => failed } : { unit: "mutants", total };
    try {
      await runCampaign(this.mutants, work, { jobs, signal, stopsAt, bar });
      return tried === total || failed >= failing;
    } finally {
      this.children.close();
    }
  }

  /** Returns the remaining work for a mutant, if any. */
  private stepFor(mutant: Mutant): ((trial: Trial) => Promise<Partial<Entry>>) | undefined {
    const { onlyRescores, scores } = this.plan;
    const known = this.journal.get(mutant.mutation.id);
    if (known?.said === undefined) {
      const isCurrent = known?.triedWith === this.triedWith;
      const isSettled =
        known?.fate === "failed" ? !scores : known?.fate === "ill-typed" || (isCurrent && known.fate !== "error");
      return onlyRescores || isSettled ? undefined : (trial) => this.tryOut(mutant, trial);
    }
    // Don't rescore a run that left no trace: there is nothing to diagnose, and repeating it would take seconds.
    if (known.said.lacksTrace || !scores) return undefined;
    const shown = parseToken(known.said.token)!;
    if (known.scoredWith === this.scoredWith) return undefined;
    return async (trial) => {
      const failure = await trial.failureOf(shown);
      return failure === undefined
        ? this.tryOut(mutant, trial)
        : { ...known, ...(await this.score(failure, mutant, trial)) };
    };
  }

  private async take(step: (trial: Trial) => Promise<Partial<Entry>>, mutant: Mutant): Promise<Entry> {
    const blank = { ...mutant.mutation, fate: "error", triedWith: this.triedWith } as const;
    try {
      return { ...blank, ...(await step(this.trialOf(this.subject.with(mutant)))) };
    } catch (error) {
      if (!(error instanceof KitError)) throw error;
      return { ...blank, problem: error.message };
    }
  }

  private trialOf(subject: Subject): Trial {
    return new Trial(subject, this.children, this.plan.signal);
  }

  private async tryOut(mutant: Mutant, trial: Trial): Promise<Partial<Entry>> {
    const covered = await (this.covered ??= cover(this.trialOf(this.subject), this.plan.runs));
    const reaching = covered.filter((each) => reaches(each, mutant));
    const runs = reaching.map(({ run }) => run);
    if (runs.length === 0) return { fate: "unreached" };
    const problem = trial.subject.typeError(labPart(runs[0].lab).role);
    if (problem !== undefined) return { fate: "ill-typed", problem };
    const probes = probesOf(reaching, covered, this.plan.effort);
    const failure = this.plan.scores
      ? await trial.firstFailure(runs, probes)
      : await trial.firstToken(likeliestFirst(reaching.filter(({ run }) => probes.includes(run))));
    const effort = { runs: trial.runs, cpuMs: Math.round(trial.cpuMs) };
    if (failure === undefined) return { fate: trial.runs < runs.length ? "capped" : "survived", ...effort };
    if (typeof failure === "string") return { fate: "failed", ...effort, token: failure };
    return { fate: "failed", ...effort, ...(await this.score(failure, mutant, trial)) };
  }

  private async score(failure: ExplainedResult, { mutation, text }: Mutant, trial: Trial): Promise<Partial<Entry>> {
    const said = await saidOf(failure, trial);
    return { said, isShown: isShown(mutation, text, said.lines), scoredWith: this.scoredWith };
  }
}
