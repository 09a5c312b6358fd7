/**
 * Searches for an order of a history's operations that explains all their results, which is what makes the history
 * linearizable. It works on one part (the operations on one key, see part.ts), whose operations are identified by
 * index. An observer is a read-only operation, and a pending operation is one that never returned. To "take" an
 * operation is to append it to the order under construction.
 */
import { WRONG } from "./automaton";
import type { CheckBudget } from "./budget";
import type { Part } from "./part";
import { twice, WordSet } from "./word-set";

/** The result of a search. `none` means that no valid order exists. */
export type OrderSearchResult = "order" | "none" | "out of steps" | "out of memory";

/** The number of upcoming observers that are checked for a dead end. */
const LOOK_AHEAD = 16;
const WORD_BYTES = 4;

/**
 * A depth-first search for a valid order of a part's operations (Wing & Gong 1993), with memoization (Lowe 2017). The
 * next operation may be any one that was invoked before the earliest return among the remaining operations.
 *
 * Five optimizations prune the search. All but the second need the model's search hints.
 *
 * 1. A valid observer is taken immediately, without trying alternatives. It changes no state, so moving it to the front
 *    keeps any order valid. A write of the current value isn't an observer, because the order may need it in a
 *    different state.
 * 2. Pending operations are tried last, and never if they would leave the state unchanged.
 * 3. The search backtracks as soon as an observer's result is unreachable.
 * 4. A write that affects no remaining result is taken just before an operation that overwrites it.
 * 5. Once all results are explained, any order of the remaining operations is valid.
 *
 * Each step examines only the operations in progress, so the cost is linear in the history's length.
 */
export class OrderFinder {
  steps = 0;
  /**
   * The time of the latest return that influenced the search. Operations invoked after this time were never examined.
   */
  horizon = -1;
  private length = 0;
  /** The order under construction. Its first `length` entries are valid. */
  private readonly order: Int32Array;
  /** The longest order that ended in a dead end. `shared` is the length of its common prefix with `order`. */
  private readonly longest: Int32Array;
  private longestLength = 0;
  private shared = 0;

  private readonly count: number;
  /**
   * A circular doubly linked list of the remaining invocations and returns, in time order. Operation `i` is invoked at
   * node `i`, and returns at node `count + i`. The head is at 2 × count.
   */
  private readonly next: Int32Array;
  private readonly previous: Int32Array;
  /** A circular doubly linked list of the remaining observers, in order of return. The head is at count. */
  private readonly nextObserver: Int32Array;
  private readonly previousObserver: Int32Array;
  private readonly isObserver: Uint8Array;
  /** A circular doubly linked list of the remaining completed writes (`part.writes`). The head is at count. */
  private readonly nextWrite: Int32Array;
  private readonly previousWrite: Int32Array;
  private readonly isWrite: Uint8Array;
  /**
   * A circular doubly linked list of the `part.groups` that have operations left. The head is at `part.groups.length`.
   */
  private readonly nextGroup: Int32Array;
  private readonly previousGroup: Int32Array;
  /** The number of operations taken from each group. `groupOf` maps each pending operation to its group. */
  private readonly takenPerGroup: Int32Array;
  private readonly groupOf: Int32Array;
  /** 1 for each operation that has been taken. */
  private readonly done: Uint8Array;
  /** The number of results that are still unexplained. */
  private unexplained = 0;
  /** The remaining operation that returns first. */
  private firstToReturn = -1;
  /** For each observer, a write that is known to make its result reachable again, or −1. */
  private readonly reopener: Int32Array;
  /** A stack of the candidates at each depth. `after` holds the state that each candidate leads to. */
  private candidates = new Int32Array(256);
  private after = new Int32Array(256);
  private top = 0;
  private readonly visited = new WordSet();
  private keyWords = new Int32Array(64);

  constructor(private readonly part: Part<unknown, unknown, string | number>) {
    const count = part.operations.length;
    const groups = part.groups.length;
    this.count = count;
    this.order = new Int32Array(count);
    this.longest = new Int32Array(count);
    this.next = new Int32Array(2 * count + 1);
    this.previous = new Int32Array(2 * count + 1);
    this.nextObserver = new Int32Array(count + 1);
    this.previousObserver = new Int32Array(count + 1);
    this.nextWrite = new Int32Array(count + 1);
    this.previousWrite = new Int32Array(count + 1);
    this.nextGroup = new Int32Array(groups + 1);
    this.previousGroup = new Int32Array(groups + 1);
    this.takenPerGroup = new Int32Array(groups);
    this.groupOf = new Int32Array(count).fill(-1);
    this.isObserver = new Uint8Array(count);
    this.isWrite = new Uint8Array(count);
    this.done = new Uint8Array(count);
    this.reopener = new Int32Array(count).fill(-1);
    for (const isAnswer of part.isAnswer) this.unexplained += isAnswer;
    this.linkAll();
  }

  /**
   * Runs the search. It is a depth-first search with an explicit stack: at each depth, `cursor` is the next candidate
   * to try, `end` is where that depth's candidates end, and `lengthAt` is the length of the order to return to when
   * backtracking.
   */
  run(budget: CheckBudget): OrderSearchResult {
    const cursor = new Int32Array(this.count + 1);
    const end = new Int32Array(this.count + 1);
    const lengthAt = new Int32Array(this.count + 1);
    let depth = 0;
    this.expandState(0);
    if (this.unexplained === 0) return "order";
    end[0] = this.top;
    lengthAt[0] = this.length;
    for (;;) {
      if (cursor[depth] === end[depth]) {
        this.recordLongest();
        if (--depth < 0) return "none";
        this.undoTo(lengthAt[depth]);
        continue;
      }
      if (this.steps > budget.steps) return "out of steps";
      if (this.bytes > budget.memoryBytes) return "out of memory";
      const candidateIndex = cursor[depth]++;
      const state = this.after[candidateIndex];
      this.takeIrrelevantWrites(depth === 0 ? 0 : end[depth - 1], end[depth], candidateIndex);
      this.take(this.candidates[candidateIndex]);
      this.top = end[depth];
      this.expandState(state);
      if (this.unexplained === 0) return "order";
      if (this.isDeadEnd(state) || !this.markVisited(state)) {
        this.recordLongest();
        this.undoTo(lengthAt[depth]);
        continue;
      }
      depth++;
      cursor[depth] = end[depth - 1];
      end[depth] = this.top;
      lengthAt[depth] = this.length;
    }
  }

  /** Returns the order that was found. It includes every completed operation. */
  getOrder(): number[] {
    const order = Array.from(this.order.subarray(0, this.length));
    // The remaining operations are valid in every state, so any order that respects their times will do.
    for (let i = 0; i < this.part.returned; i++) if (this.done[i] === 0) order.push(i);
    return order;
  }

  /**
   * After a failed search, returns the longest valid partial order, and the candidates for its next operation, which
   * are all invalid. The search backtracks early when a later result is unreachable. For a clearer report, this extends
   * that order greedily, earliest return first, until no operation fits.
   */
  findDeadEnd(): { prefix: number[]; stuck: number[] } {
    const { automaton, returnedAt } = this.part;
    this.undoTo(0);
    let state = 0;
    for (const operation of this.longest.subarray(0, this.longestLength)) {
      state = automaton.next(state, operation);
      this.take(operation);
    }
    for (;;) {
      const canBeNext = this.listInProgress().sort((a, b) => returnedAt[a] - returnedAt[b]);
      const next = canBeNext.find((i) => automaton.next(state, i) !== WRONG);
      if (next === undefined) return { prefix: Array.from(this.order.subarray(0, this.length)), stuck: canBeNext };
      state = automaton.next(state, next);
      this.take(next);
    }
  }

  private get bytes(): number {
    return this.visited.bytes + this.part.automaton.bytes + 2 * this.candidates.length * WORD_BYTES;
  }

  /** Returns the remaining operations that were invoked before the earliest remaining return. */
  private listInProgress(): number[] {
    const { count, next } = this;
    const found: number[] = [];
    for (let event = next[2 * count]; event < count; event = next[event]) found.push(event);
    return found;
  }

  private linkAll(): void {
    const { part, count } = this;
    link(this.next, this.previous, part.events, 2 * count);
    link(this.nextObserver, this.previousObserver, part.observers, count);
    for (const observer of part.observers) this.isObserver[observer] = 1;
    link(this.nextWrite, this.previousWrite, part.writes, count);
    for (const write of part.writes) this.isWrite[write] = 1;
    const groups = part.groups.map((_, group) => group);
    link(this.nextGroup, this.previousGroup, groups, groups.length);
    for (const group of groups) for (const operation of part.groups[group]) this.groupOf[operation] = group;
  }

  /**
   * If the chosen operation overwrites the state, first appends every other candidate that affects no remaining result.
   * This loses no solution, because moving such a candidate here keeps any valid order valid.
   */
  private takeIrrelevantWrites(from: number, to: number, candidateIndex: number): void {
    const { part, candidates } = this;
    if (!part.forgets(candidates[candidateIndex])) return;
    for (let i = from; i < to; i++) {
      if (i === candidateIndex || !part.isIdle(candidates[i], this.done)) continue;
      this.take(candidates[i]);
    }
  }

  /**
   * Appends all observers that are valid in `state` to the order, then collects the other candidates for the next
   * operation.
   */
  private expandState(state: number): void {
    const { count, next } = this;
    const { automaton } = this.part;
    let event = next[2 * count];
    while (event < count) {
      this.steps++;
      const after = automaton.next(state, event);
      if (after === state && this.isObserver[event] === 1) {
        // `take` unlinks the operation's return before its invocation, so `next[event]` stays valid and the loop can go
        // on.
        this.take(event);
      } else if (after !== WRONG) this.pushCandidate(event, after);
      event = next[event];
    }
    if (this.unexplained === 0) return;
    this.firstToReturn = event - count;
    this.horizon = Math.max(this.horizon, this.part.returnedAt[this.firstToReturn]);
    this.pushPendingCandidates(state);
  }

  /** Collects the first remaining operation of each group, if it was invoked early enough. */
  private pushPendingCandidates(state: number): void {
    const { groups, invokedAt, returnedAt, automaton } = this.part;
    const until = returnedAt[this.firstToReturn];
    for (let group = this.nextGroup[groups.length]; group < groups.length; group = this.nextGroup[group]) {
      if (invokedAt[groups[group][0]] > until) return;
      const operation = groups[group][this.takenPerGroup[group]];
      if (invokedAt[operation] > until) continue;
      this.steps++;
      const after = automaton.next(state, operation);
      if (after !== state && after !== WRONG) this.pushCandidate(operation, after);
    }
  }

  private pushCandidate(operation: number, after: number): void {
    if (this.top === this.candidates.length) {
      this.candidates = twice(this.candidates);
      this.after = twice(this.after);
    }
    this.candidates[this.top] = operation;
    this.after[this.top++] = after;
  }

  /**
   * Whether one of the next few observers can no longer get its result, from this state or through any remaining write.
   */
  private isDeadEnd(state: number): boolean {
    const { part, nextObserver, count } = this;
    let observer = nextObserver[count];
    for (let i = 0; i < LOOK_AHEAD && observer !== count; i++) {
      if (!part.automaton.canReach(state, observer) && !this.canBeReopened(observer)) {
        this.horizon = Math.max(this.horizon, part.returnedAt[observer]);
        return true;
      }
      observer = nextObserver[observer];
    }
    return false;
  }

  /** Whether a remaining operation can make the observer's result reachable again before the observer returns. */
  private canBeReopened(observer: number): boolean {
    const { part, count, nextWrite } = this;
    const known = this.reopener[observer];
    if (known >= 0 && this.done[known] === 0) return true;
    const until = part.returnedAt[observer];
    for (let write = nextWrite[count]; write !== count && part.invokedAt[write] < until; write = nextWrite[write]) {
      this.steps++;
      if (part.reopens(write, observer)) return this.recordReopener(observer, write);
    }
    for (let group = this.nextGroup[part.groups.length]; group < part.groups.length; group = this.nextGroup[group]) {
      const operation = part.groups[group][this.takenPerGroup[group]];
      if (part.invokedAt[operation] > until) continue;
      this.steps++;
      if (part.reopens(operation, observer)) return this.recordReopener(observer, operation);
    }
    return false;
  }

  private recordReopener(observer: number, write: number): true {
    this.reopener[observer] = write;
    return true;
  }

  /**
   * Records the current position, and returns false if it was visited before. The key needs only the state and the
   * operations in progress, because every other operation is done if and only if it was invoked before the earliest
   * remaining return. For pending operations, the key holds the progress of each unfinished group.
   */
  private markVisited(state: number): boolean {
    const { count, next } = this;
    const { groups, invokedAt, returnedAt } = this.part;
    let length = 0;
    this.word(length++, state);
    for (let event = next[2 * count]; event < count; event = next[event]) this.word(length++, event);
    const until = returnedAt[this.firstToReturn];
    for (let group = this.nextGroup[groups.length]; group < groups.length; group = this.nextGroup[group]) {
      if (invokedAt[groups[group][0]] > until) break;
      // Group numbers are offset, so that they differ from operation numbers.
      this.word(length++, count + group);
      this.word(length++, this.takenPerGroup[group]);
    }
    return this.visited.add(this.keyWords, length);
  }

  /** Writes one word of the key that `markVisited` builds. */
  private word(at: number, word: number): void {
    if (at === this.keyWords.length) this.keyWords = twice(this.keyWords);
    this.keyWords[at] = word;
  }

  /**
   * Appends an operation to the order, and removes it from the lists of remaining operations. `undoTo` reverses this.
   */
  private take(operation: number): void {
    if (operation < this.part.returned) {
      unlink(this.next, this.previous, operation + this.count);
      unlink(this.next, this.previous, operation);
      this.unexplained -= this.part.isAnswer[operation];
      if (this.isObserver[operation] === 1) unlink(this.nextObserver, this.previousObserver, operation);
      if (this.isWrite[operation] === 1) unlink(this.nextWrite, this.previousWrite, operation);
    } else {
      const group = this.groupOf[operation];
      const isLast = ++this.takenPerGroup[group] === this.part.groups[group].length;
      if (isLast) unlink(this.nextGroup, this.previousGroup, group);
    }
    this.done[operation] = 1;
    this.order[this.length++] = operation;
  }

  private undoTo(length: number): void {
    while (this.length > length) {
      const operation = this.order[--this.length];
      this.done[operation] = 0;
      if (operation < this.part.returned) {
        if (this.isWrite[operation] === 1) relink(this.nextWrite, this.previousWrite, operation);
        if (this.isObserver[operation] === 1) relink(this.nextObserver, this.previousObserver, operation);
        this.unexplained += this.part.isAnswer[operation];
        relink(this.next, this.previous, operation);
        relink(this.next, this.previous, operation + this.count);
      } else {
        const group = this.groupOf[operation];
        const wasLast = this.takenPerGroup[group]-- === this.part.groups[group].length;
        if (wasLast) relink(this.nextGroup, this.previousGroup, group);
      }
    }
    this.shared = Math.min(this.shared, length);
  }

  /** Copies only the part that has changed. Copying the whole order at each backtrack would take quadratic time. */
  private recordLongest(): void {
    if (this.length <= this.longestLength) return;
    this.longest.set(this.order.subarray(this.shared, this.length), this.shared);
    this.longestLength = this.length;
    this.shared = this.length;
  }
}

function link(next: Int32Array, previous: Int32Array, numbers: Iterable<number>, head: number): void {
  let last = head;
  for (const each of numbers) {
    next[last] = each;
    previous[each] = last;
    last = each;
  }
  next[last] = head;
  previous[head] = last;
}

function unlink(next: Int32Array, previous: Int32Array, each: number): void {
  next[previous[each]] = next[each];
  previous[next[each]] = previous[each];
}

/** Undoes an {@link unlink}. Unlinks must be undone in reverse order. */
function relink(next: Int32Array, previous: Int32Array, each: number): void {
  next[previous[each]] = each;
  previous[next[each]] = each;
}
