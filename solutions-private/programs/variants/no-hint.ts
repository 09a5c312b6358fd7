import type { Change } from "../change";

/** Makes followers reject as in Figure 2, without a hint about where the leader should retry. */
export const refusesWithoutHint: readonly Change[] = [
  {
    find: `  /** On a rejection: the index from which the leader should retry (end of §5.3). */\n  retryFrom?: number;\n`,
    replace: ``,
  },
  {
    find: `success: false, retryFrom: this.firstIndexOfConflict(args.prevLogIndex) };`,
    replace: `success: false };`,
  },
  {
    find: `  private firstIndexOfConflict(prevLogIndex: number): number {
    if (prevLogIndex > this.lastLogIndex()) return this.lastLogIndex() + 1;
    let index = prevLogIndex;
    while (index > this.lastIncludedIndex + 1 && this.termAt(index - 1) === this.termAt(prevLogIndex)) index--;
    return index;
  }

`,
    replace: ``,
  },
];
