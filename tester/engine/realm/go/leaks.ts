/** Finds leaked goroutines in the dump of a server that has come to rest. */
import { groupBy } from "../../../base/group-by";
import type { RunWarning } from "../mailbox";
import { goroutinesIn } from "./stacks";

/** Fewer goroutines at one line may be a few for each peer or each term. */
export const LEAKED_MIN = 25;

/** The waits that time alone doesn't end. A goroutine that sleeps or selects may still be counting its attempts. */
const WAITS: Readonly<Record<string, string | undefined>> = {
  "chan send": "to send on a channel",
  "chan receive": "to receive from a channel",
  "sync.Cond.Wait": "for a condition",
  "sync.WaitGroup.Wait": "for a WaitGroup",
};

const IN_RPC = /^raftlab\/labrpc\./m;

/** Returns a warning for each line at which goroutines have piled up. */
export function leaksIn(dump: string): RunWarning[] {
  const all = goroutinesIn(dump);
  // Each unfinished call or handler may have a helper that waits for it.
  const excused = all.filter(({ text }) => IN_RPC.test(text)).length;
  const blocked = all.filter(({ status, text, frames }) => WAITS[status] && frames.length > 0 && !IN_RPC.test(text));
  return [...groupBy(blocked, ({ frames }) => frames[0])].flatMap(([frame, pile]) => {
    if (batchesAmong(pile) - excused < LEAKED_MIN) return [];
    const [, file, line] = /\((.*):(\d+)\)$/.exec(frame)!;
    const text =
      `goroutines pile up here. After the test, ${pile.length} were still waiting ${WAITS[pile[0].status]}. ` +
      "Make sure that each one can end when it is no longer needed.";
    return [{ file, line: Number(line), text }];
  });
}

/** Counts the occasions on which goroutines were started. A pool of workers has consecutive ids, so it counts once. */
function batchesAmong(pile: readonly { text: string }[]): number {
  const ids = new Set(pile.map(({ text }) => Number(/\d+/.exec(text)![0])));
  return [...ids].filter((id) => !ids.has(id - 1)).length;
}
