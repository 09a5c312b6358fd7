/** Correct programs that follow the handouts' advice at the very numbers that it gives. */
import type { Variant } from "../change";

const PAUSE = "if (tries % this.servers.length === 0) await sleep(ROUND_PAUSE_MS);";

export const advisedVariants: readonly Variant[] = [
  {
    name: "entries-back-off-to-2s",
    way: "It has the timers that Lab 2A suggests. After each failed call, a peer gets only heartbeats for longer, up to 2 s.",
    changes: [
      { find: "ELECTION_TIMEOUT_MIN_MS = 250", replace: "ELECTION_TIMEOUT_MIN_MS = 300" },
      {
        find: "  private async replicate(peer: number): Promise<void> {",
        replace: `  private readonly delaysMs: number[] = [];
  private readonly retryAt: number[] = [];

  private async replicate(peer: number): Promise<void> {`,
      },
      {
        find: "entries: this.entriesFrom(prevLogIndex + 1),",
        replace: "entries: Date.now() < (this.retryAt[peer] ?? 0) ? [] : this.entriesFrom(prevLogIndex + 1),",
      },
      {
        find: "    if (reply === undefined) {\n      this.nextIndex[peer] = Math.max(",
        replace: `    if (reply !== undefined) this.delaysMs[peer] = 0;
    if (reply === undefined) {
      this.delaysMs[peer] = Math.min(2_000, 2 * (this.delaysMs[peer] || 10));
      if (args.entries.length > 0) this.retryAt[peer] = Date.now() + this.delaysMs[peer];
      this.nextIndex[peer] = Math.max(`,
      },
    ],
  },
  {
    name: "clerk-pauses-after-each-pass",
    way: "The clerk has the shortest timeout that it may, and the longest sleep each time it has tried all servers.",
    changes: [
      { file: "client.ts", find: "ROUND_PAUSE_MS = 50", replace: "ROUND_PAUSE_MS = 1_000" },
      { file: "client.ts", find: "PATIENCE_MS = 1_000", replace: "PATIENCE_MS = 500" },
    ],
  },
  {
    name: "clerk-pauses-after-each-try",
    way: "The clerk spreads the longest sleep that it may take over all its tries.",
    changes: [{ file: "client.ts", find: PAUSE, replace: "await sleep((20 * ROUND_PAUSE_MS) / this.servers.length);" }],
  },
];
