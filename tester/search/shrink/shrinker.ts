/** The strategy that shrinks a failing run. */
import { allowsServers } from "../../course/registry";
import { tokenOf } from "../../course/token";
import type { RunName } from "../../course/run-name";
import { hasStalls, isAudit, isSameEdit, ofKind, parseEdits, type Edit } from "../../engine/trace/edit";
import { isStall } from "../../engine/trace/stalls";
import { search, type SearchPlan, type Strategy } from "../../run/search/search";
import { QUICK_FOLLOW_UPS, type RunReply, type RunRequest } from "../../run/child/child-messages";
import type { RunSize } from "../../run/run-size";
import { editsWith, shortText } from "./edit-list";
import { failsAlike } from "./same-failure";

interface FailingSchedule {
  edits: readonly Edit[];
  runSize: RunSize;
  reply: RunReply;
}

export interface Shrunk {
  /** The original run. It is undefined if the run violates no law, in which case there is nothing to shrink. */
  first: FailingSchedule | undefined;
  /** The same as `first` if no smaller run was found. */
  best: FailingSchedule | undefined;
  token: string;
  runs: number;
  /** True if shrinking finished, meaning that no single step can be removed. */
  isComplete: boolean;
  /** The result of the original run. */
  reply: RunReply;
}

/** The shrinker also tries seeds 1 through `SEEDS`, in case one of them fails the same way with a smaller run. */
const SEEDS = 8;
/** The number of starting points. The smallest failing runs are used, each with its own seed. */
const STARTS = 3;

/**
 * The number of concurrent runs. The first smaller run in request order wins, so every machine finds the same token.
 */
const CONCURRENT_RUNS = 2;

/** Returns the size of a run, for comparisons. A fault or a command weighs as much as three messages. */
function weightOf({ faults, commands, delivered, servers, lengthUs }: RunSize): number {
  return 3 * (faults + commands) + delivered + servers + lengthUs / 1_000_000;
}

/** The sets of step kinds that the shrinker tries to remove entirely, in this order. */
const REMOVED_WHOLE: readonly (readonly Edit["kind"][])[] = [
  ["fault", "command", "wait", "exempt"],
  ["fault", "wait"],
  ["command", "wait"],
  ["wait"],
  ["command"],
  ["fault"],
  ["exempt"],
];

/**
 * The shrinker goes through these groups of step kinds in order, and removes each group's steps in ever smaller chunks.
 */
const REMOVED_IN_CHUNKS: typeof REMOVED_WHOLE = [["node"], REMOVED_WHOLE[0], ["command"], ["fault"], ["wait"]];

/**
 * Shrinks a run. If the search stops early, it returns the smallest run so far, or undefined if the first run was
 * canceled.
 */
export async function shrinkRun(
  name: RunName,
  plan: SearchPlan,
  isSameFailure = failsAlike,
): Promise<Shrunk | undefined> {
  const shrinker = new Shrinker(name, isSameFailure);
  const ended = await search(shrinker.strategy(), { ...plan, ignores: () => shrinker.first !== undefined });
  if (shrinker.reply === undefined) return undefined;
  const { reply, first } = shrinker;
  if (first === undefined)
    return { ...ended, first, best: undefined, token: reply.outcome.token, isComplete: false, reply };
  const smallest = shrinker.smallest();
  const best = isEasierToRead(smallest, first) ? smallest : first;
  const token = tokenOf({ ...name, seed: best.reply.outcome.seed, edits: shortText(best.edits) });
  return { ...ended, first, best, token, reply };
}

/**
 * Pairs a run with its requested edits. Audit edits come from the result, because a different audit may have failed.
 */
function failingOf(reply: RunReply | undefined, asked: readonly Edit[]): FailingSchedule | undefined {
  if (reply?.runSize === undefined) return undefined;
  const audits = asked.some(isAudit) ? parseEdits(reply.outcome.edits).filter(isAudit) : [];
  return { edits: [...asked.filter((edit) => !isAudit(edit)), ...audits], runSize: reply.runSize, reply };
}

/** A reader must think through every stall, so fewer stalls matter more than a shorter run. */
function stallCount({ edits }: FailingSchedule): number {
  const audit = ofKind(edits, "continuation").find(hasStalls);
  return audit === undefined ? 0 : (audit.only?.filter(isStall).length ?? Number.MAX_SAFE_INTEGER);
}

function isSmaller(one: FailingSchedule, other: FailingSchedule): boolean {
  const difference = stallCount(one) - stallCount(other) || weightOf(one.runSize) - weightOf(other.runSize);
  return difference < 0 || (difference === 0 && one.edits.length < other.edits.length);
}

/** A run with fewer faults can still be longer. A run that only has shorter waits or fewer edits reads the same. */
function isEasierToRead(one: FailingSchedule, other: FailingSchedule): boolean {
  if (stallCount(one) < stallCount(other)) return true;
  const counts = ["servers", "faults", "commands", "delivered"] as const;
  return !isLonger(one, other) && counts.some((count) => one.runSize[count] < other.runSize[count]);
}

function isLonger(one: FailingSchedule, other: FailingSchedule): boolean {
  return stallCount(one) >= stallCount(other) && one.runSize.delivered > other.runSize.delivered;
}

/**
 * Tries the scenario on a few other seeds, and then applies delta debugging (Zeller and Hildebrandt, "Simplifying and
 * Isolating Failure-Inducing Input", 2002). It removes chunks of steps of decreasing size, and keeps each removal after
 * which the run is smaller and still fails the same way.
 */
class Shrinker {
  /** The result of the original run. `first` is set too if that run can be shrunk. */
  reply: RunReply | undefined;
  first: FailingSchedule | undefined;
  /** The failing runs of the unedited scenario on other seeds. */
  private readonly others: FailingSchedule[] = [];
  /** The smallest run from each starting point. The last one is still being shrunk. */
  private readonly bests: FailingSchedule[] = [];
  private readonly tried = new Map<string, FailingSchedule | undefined>();

  constructor(
    private readonly name: RunName,
    private readonly isSameFailure: typeof failsAlike,
  ) {}

  *strategy(): Strategy {
    const edits = parseEdits(this.name.edits);
    [this.reply] = yield [this.requestOf(edits, this.name.seed)];
    this.first = this.reply?.outcome.verdict === "fail" ? failingOf(this.reply, edits) : undefined;
    if (this.first === undefined) return;
    // The scenario may fail with a smaller run on another seed. Edits belong to one seed, so an edited run keeps its
    // seed.
    for (let seed = 1; seed <= SEEDS && edits.length === 0; seed++) {
      if (seed === this.name.seed) continue;
      const [reply] = yield [this.requestOf([], seed)];
      const other = failingOf(reply, []);
      if (other !== undefined) this.others.push(other);
    }
    for (const start of this.starts()) yield* this.descendFrom(start);
  }

  smallest(): FailingSchedule {
    const bests = (this.bests.length > 0 ? this.bests : this.starts()).filter((each) => !isLonger(each, this.first!));
    return bests.reduce((best, each) => (isSmaller(each, best) ? each : best), this.first!);
  }

  private get best(): FailingSchedule {
    return this.bests.at(-1)!;
  }

  /**
   * Returns the starting points. Comparing failures takes longer than a run, so only the smallest runs are compared.
   */
  private starts(): FailingSchedule[] {
    const starts: FailingSchedule[] = [];
    for (const each of [this.first!, ...this.others].sort((a, b) => weightOf(a.runSize) - weightOf(b.runSize))) {
      if (starts.length === STARTS) break;
      if (each === this.first || this.isSameFailure(this.reply!, each.reply)) starts.push(each);
    }
    return starts;
  }

  /** Applies coarse edits and then fine ones, and repeats until none helps. */
  private *descendFrom(start: FailingSchedule): Strategy {
    this.bests.push(start);
    for (let before: FailingSchedule | undefined; before !== this.best;) {
      before = this.best;
      yield* this.takeBack();
      // Leaving out a step of a walk renumbers the faults and commands after it, so those come later.
      yield* this.halving(() => ofKind(this.best.runSize.dispensable, "step"));
      yield* this.coarse();
      for (const kinds of REMOVED_IN_CHUNKS) yield* this.halving(() => ofKind(this.best.runSize.dispensable, ...kinds));
      yield* this.halving(() => this.best.runSize.halvable);
    }
  }

  /** Tries to undo each edit in turn, except for those that remove or shorten a step. */
  private *takeBack(): Strategy {
    for (const edit of this.bestEditsBut("shorten", "step", ...REMOVED_WHOLE[0]))
      yield* this.tryFirst([this.best.edits.filter((each) => !isSameEdit(each, edit))]);
  }

  /** Tries a reliable network, a smaller cluster, and the removal of whole servers and whole kinds of steps. */
  private *coarse(): Strategy {
    if (ofKind(this.best.edits, "exemptAll").length === 0)
      yield* this.tryFirst([[...this.bestEditsBut("exempt"), { kind: "exemptAll" }]]);
    for (let servers = 1; servers < this.best.runSize.servers; servers++) {
      if (!allowsServers(this.name.lab, servers)) continue;
      if ((yield* this.tryFirst([[...this.bestEditsBut("size"), { kind: "size", servers }]])) !== undefined) break;
    }
    for (let server = 0; server < this.best.runSize.servers; server++)
      yield* this.tryFirst([editsWith(this.best.edits, [{ kind: "node", range: [server] }])]);
    for (const kinds of REMOVED_WHOLE)
      yield* this.tryFirst([editsWith(this.best.edits, ofKind(this.best.runSize.dispensable, ...kinds))]);
  }

  private bestEditsBut(...kinds: readonly Edit["kind"][]): Edit[] {
    return this.best.edits.filter(({ kind }) => !kinds.includes(kind));
  }

  /** Tries to remove chunks of these steps, halving the chunk size down to one. */
  private *halving(some: () => readonly Edit[]): Strategy {
    for (let length = some().length; length >= 1; length = length === 1 ? 0 : Math.ceil(length / 2))
      yield* this.stretches(some, length);
  }

  private *stretches(some: () => readonly Edit[], length: number): Strategy {
    for (let at = 0; at < some().length;) {
      const all = some();
      const starts = Array.from({ length: CONCURRENT_RUNS }, (_, i) => at + i * length).filter(
        (start) => start < all.length,
      );
      const candidates = starts.map((start) => editsWith(this.best.edits, all.slice(start, start + length)));
      const found = yield* this.tryFirst(candidates);
      // Continue at the same position, because a removal doesn't change the part of the run before that chunk.
      at = found === undefined ? at + CONCURRENT_RUNS * length : starts[found];
    }
  }

  /** Runs several candidates concurrently. The first smaller one becomes the new best run. @returns its index */
  private *tryFirst(candidates: readonly (readonly Edit[])[]): Strategy<number | undefined> {
    const { best, tried } = this;
    const { seed } = best.reply.outcome;
    const keyOf = (edits: readonly Edit[]): string => `${seed}+${shortText(edits)}`;
    const isOther = (edits: readonly Edit[]): boolean => keyOf(edits) !== keyOf(best.edits);
    const untried = candidates.filter((edits) => isOther(edits) && !tried.has(keyOf(edits)));
    const replies = untried.length === 0 ? [] : yield untried.map((edits) => this.requestOf(edits, seed));
    for (const [i, edits] of untried.entries()) {
      const failing = failingOf(replies[i], edits);
      // Check the size first, because comparing failures is slow. The best run only shrinks, so a larger run can be
      // discarded.
      const counts =
        failing !== undefined &&
        isSmaller(failing, best) &&
        !isLonger(failing, this.first!) &&
        this.isSameFailure(this.reply!, failing.reply);
      tried.set(keyOf(edits), counts ? failing : undefined);
    }
    const found = candidates.map((edits) => (isOther(edits) ? tried.get(keyOf(edits)) : undefined));
    const at = found.findIndex((each) => each !== undefined && isSmaller(each, best));
    if (at >= 0) this.bests.splice(-1, 1, found[at]!);
    return at < 0 ? undefined : at;
  }

  private requestOf(edits: readonly Edit[], seed: number): RunRequest {
    // Any change shifts the starting point of an audit, so the changed run must be audited again.
    const followUpPlan = edits.some(isAudit) ? QUICK_FOLLOW_UPS : undefined;
    return { ...this.name, seed, edits: shortText(edits), trace: "unless passed", runSize: true, followUpPlan };
  }
}
