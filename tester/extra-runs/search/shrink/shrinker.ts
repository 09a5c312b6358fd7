/**
 * Makes a failing list of steps smaller, by delta debugging (Zeller and Hildebrandt, 2002) over its events, as in DEMi
 * (Scott et al., NSDI 2016).
 */
import type { StepList } from "../../../engine/trace/steps";
import { isKind } from "../../../explain/search-lists";
import {
  dropExchange,
  dropNode,
  joinCommands,
  joinWaits,
  dropCycle,
  renameNodes,
  dropLink,
  simplifyStep,
  smallerCluster,
  dropConsecutive,
  weightOf,
  dropKind,
  type Reduction,
} from "./reductions";
import type { Trials } from "./trials";

/** A list, and the seeds on which it fails. They decide little but the servers' random numbers. */
export interface FailingList {
  list: StepList;
  seeds: readonly number[];
}

/** The seeds from 1 to this number are no secret. */
export const PUBLIC_SEEDS = 40;

/** A list should fail on this many seeds, so that it doesn't depend on the luck of the timeouts. */
const SEEDS_NEEDED = 3;
const SEEDS_TRIED = 5;

/** Shorter stretches are left out only once the single steps have been tried. */
const STRETCH_MIN = 4;

/** The longest lists from which every short stretch is left out in turn. */
const SLIDING_MAX = 80;
const SLIDING_LENGTHS = [2, 3, 4, 6];

export class Shrinker {
  /** The smallest list that seems to fail. */
  best: FailingList;

  /** @param verified the smallest list that has failed with its whole time limit */
  constructor(
    public verified: FailingList,
    private readonly trials: Trials,
    private readonly allowsServers: (servers: number) => boolean,
  ) {
    this.best = verified;
  }

  /** Leaves out servers, clerks and stretches of consecutive steps. @throws OutOfBudget */
  async shrinkCoarsely(): Promise<void> {
    // First try without any steps, since the final check alone may fail.
    await this.apply(dropConsecutive(this.length));
    await this.apply(smallerCluster(this.allowsServers), dropNode, dropKind, dropLink, joinWaits);
    await this.dropHalvingStretches(this.length >> 1, this.length >> 3);
    await this.apply(dropCycle(isKind("ask", "commands")), joinCommands);
    await this.dropHalvingStretches(this.length >> 4, STRETCH_MIN);
  }

  private async dropHalvingStretches(from: number, to: number): Promise<void> {
    for (let length = from; length >= Math.max(to, STRETCH_MIN); length = Math.min(length, this.length) >> 1)
      await this.apply(dropConsecutive(length));
  }

  /** Goes on until no reduction helps. @throws OutOfBudget */
  async shrinkFully(): Promise<void> {
    for (let before: StepList | undefined; before !== this.best.list;) {
      before = this.best.list;
      await this.addSeeds(SEEDS_TRIED);
      await this.shrinkCoarsely();
      await this.addSeeds(SEEDS_TRIED);
      await this.apply(
        dropCycle(isKind("request", "timer")),
        renameNodes,
        dropExchange,
        dropConsecutive(1),
        simplifyStep,
      );
      if (before === this.best.list && this.length <= SLIDING_MAX)
        await this.apply(...SLIDING_LENGTHS.map((length) => dropConsecutive(length, 1)));
    }
    if (this.best.seeds[0] > PUBLIC_SEEDS) await this.addSeeds(PUBLIC_SEEDS);
  }

  private get length(): number {
    return Math.max(1, this.best.list.steps.length);
  }

  /** Looks for public seeds on which the list fails. The first one replaces a seed that may be secret. */
  private async addSeeds(lastSeed: number): Promise<void> {
    for (let seed = 1; seed <= lastSeed && this.best.seeds.length < SEEDS_NEEDED; seed++) {
      const { list, seeds } = this.best;
      if (seeds.includes(seed) || !(await this.trials.test(list, seed))) continue;
      this.best = { list, seeds: [...seeds.filter((each) => each <= PUBLIC_SEEDS), seed] };
      this.verified = this.best;
    }
  }

  /**
   * Applies each reduction. To save time, a guess's final check for progress is cut short, so the result is then
   * tested with the whole time limit. If it only seemed stuck, the reduction starts over with a longer limit.
   */
  private async apply(...reductions: readonly Reduction[]): Promise<void> {
    for (const reduction of reductions) {
      await this.reduce(reduction);
      while (this.best !== this.verified && !(await this.trials.test(this.best.list, this.best.seeds[0]))) {
        this.best = this.verified;
        this.trials.extendTimeLimit();
        await this.reduce(reduction);
      }
      this.verified = this.best;
    }
  }

  private async reduce(reduction: Reduction): Promise<void> {
    let guesses = reduction(this.best.list);
    for (let at = 0; at < guesses.length;) {
      if (await this.tryGuess(guesses[at]())) guesses = reduction(this.best.list);
      else at++;
    }
  }

  /**
   * Makes a guess the best list if it is lighter and seems to fail on all seeds. `guess` returns only the steps
   * that applied, so the list may shrink further.
   */
  private async tryGuess(guess: StepList): Promise<boolean> {
    const { seeds } = this.best;
    if (weightOf(guess) > weightOf(this.best.list)) return false;
    const list = await this.trials.guess(guess, seeds[0]);
    if (list === undefined || weightOf(list) >= weightOf(this.best.list)) return false;
    for (const seed of seeds) if (!(await this.trials.guess(list, seed))) return false;
    this.best = { list, seeds };
    return true;
  }
}
