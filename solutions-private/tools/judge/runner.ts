/**
 * A test runner for Stryker. Stryker's own runners start a process or compile the suites again for each mutant that
 * acts while modules load, such as a changed constant. This one only calls the compiled bundle again.
 *
 * The suites get jest's `expect`, but they can't use snapshots or `jest.mock`, and each test must pass alone.
 */
import type { Instruments } from "./instruments";
import { failureOf, type Test } from "./tests";

interface MutantRun {
  activeMutant: { id: string; fileName: string };
  /** The IDs of the tests that reach the mutant. It is missing if the mutant acts while modules load. */
  testFilter?: string[];
}

// Stryker's codes for the result of a test.
const PASSED = 0;
const FAILED = 1;

/** A mutant counts as an infinite loop if a test does this many times its usual work, plus `WORK_ALLOWANCE`. */
const WORK_FACTOR = 20;
/** The extra work that any test may do, however little it usually does. */
const WORK_ALLOWANCE = 2_000_000;

export class Runner {
  /** The tests, from modules that were loaded with no mutant. */
  private loaded: Test[] | undefined;
  /** For each test's name, the value of `kills` when the test last caught a mutant. */
  private readonly lastKill = new Map<string, number>();
  private kills = 0;
  /** The work of each test with no mutant, by ID. */
  private readonly usualWork = new Map<string, number>();

  constructor(
    private readonly load: () => Test[],
    private readonly instruments: Instruments,
  ) {}

  capabilities(): object {
    return { reloadEnvironment: true };
  }

  async dryRun(): Promise<object> {
    const tests: object[] = [];
    for (const test of this.load()) {
      const { id, name } = test;
      const startMs = performance.now();
      this.instruments.currentTestId = id;
      const failureMessage = await failureOf(test);
      const status = failureMessage === undefined ? PASSED : FAILED;
      tests.push({ id, name, status, failureMessage, timeSpentMs: performance.now() - startMs });
    }
    return { status: "complete", tests, mutantCoverage: this.instruments.mutantCoverage };
  }

  async mutantRun(run: MutantRun): Promise<object> {
    try {
      const killer = await this.confirmedKiller(run);
      if (killer === undefined) return { status: "survived" };
      this.lastKill.set(killer.name, ++this.kills);
      return { status: "killed", killedBy: [killer.id] };
    } catch (error) {
      return { status: "error", errorMessage: String(error) };
    }
  }

  /**
   * A failure counts only if the test passes without the mutant, because an earlier run may have changed shared state.
   */
  private async confirmedKiller(run: MutantRun): Promise<Test | undefined> {
    const loaded = (this.loaded ??= this.load());
    const reaching = (): Test[] => run.testFilter?.map((id) => loaded[Number(id)]) ?? this.load();
    const killer = await this.firstToFail(run, () => this.likeliestFirst(reaching(), run));
    if (killer === undefined || (await failureOf(loaded[Number(killer.id)] ?? killer)) === undefined) return killer;
    this.loaded = undefined;
    const fresh = await this.firstToFail(run, this.load);
    return fresh && (await failureOf(this.load()[Number(fresh.id)] ?? fresh)) === undefined ? fresh : undefined;
  }

  /** Stryker calls this first, outside any mutant's time limit. */
  async init(): Promise<void> {
    for (const test of this.load()) {
      this.instruments.work = 0;
      await failureOf(test);
      this.usualWork.set(test.id, this.instruments.work);
    }
    // Stryker would take the coverage of these runs for code that runs while modules load.
    this.instruments.mutantCoverage = undefined;
  }

  private async firstToFail({ activeMutant }: MutantRun, tests: () => Test[]): Promise<Test | undefined> {
    const { instruments } = this;
    instruments.mutant = activeMutant.id;
    try {
      for (const test of tests()) {
        instruments.work = 0;
        instruments.workLimit = WORK_FACTOR * (this.usualWork.get(test.id) ?? Infinity) + WORK_ALLOWANCE;
        if ((await failureOf(test)) !== undefined) return test;
      }
      return undefined;
    } finally {
      instruments.mutant = undefined;
      instruments.workLimit = Infinity;
    }
  }

  /**
   * Puts the mutated file's own suite first. Within each half, the tests that caught a mutant most recently come first.
   */
  private likeliestFirst(tests: readonly Test[], { activeMutant: { fileName } }: MutantRun): Test[] {
    const suite = fileName.replace(/\.ts$/, ".test.ts");
    const isOwn = ({ blocks }: Test): number => Number(suite.endsWith(blocks[0].title));
    const recency = ({ name }: Test): number => this.lastKill.get(name) ?? 0;
    return tests.toSorted((a, b) => isOwn(b) - isOwn(a) || recency(b) - recency(a));
  }
}
