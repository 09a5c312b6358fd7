/**
 * Finds leaked goroutines after a run, in the goroutine dump of a Go server that has become idle. They become warnings.
 */
import type { RunWarning } from "../../engine/runtime/mailbox";
import { parseGoroutines, type Goroutine } from "./stacks";

/**
 * The least number of goroutines at one line that counts as a leak. Fewer may just be a few for each peer or each term.
 */
export const LEAKED_MIN = 25;

const WAITS: Readonly<Record<string, string | undefined>> = {
  "chan send": "to send on a channel",
  "chan receive": "to receive from a channel",
  "sync.Cond.Wait": "for a condition",
  "sync.WaitGroup.Wait": "for a WaitGroup",
  select: "in a select",
  sleep: "in time.Sleep",
};

/** A goroutine in one of these waits may be in a retry loop that ends later. */
const TIMED: readonly string[] = ["select", "sleep"];

const IN_RPC = /^raftlab\/labrpc\./m;

/**
 * Returns a warning for each line at which goroutines have piled up.
 *
 * @param laterDump lets many more timeouts expire, and returns another dump. It is called at most once.
 */
export function findLeaks(dump: string, laterDump: () => string): RunWarning[] {
  let later: Set<number> | undefined;
  const isStillBlocked = (each: Goroutine): boolean =>
    !TIMED.includes(each.status) ||
    (later ??= new Set(blockedIn(parseGoroutines(laterDump())).map(idOf))).has(idOf(each));
  const all = parseGoroutines(dump);
  // Each unfinished call or handler may have a helper that waits for it.
  const excused = all.filter(({ text }) => IN_RPC.test(text)).length;
  const isMany = (pile: readonly Goroutine[]): boolean => countBatches(pile) - excused >= LEAKED_MIN;
  return [...Map.groupBy(blockedIn(all), ({ frames }) => frames[0])].flatMap(([frame, pile]) => {
    if (!isMany(pile) || !isMany(pile.filter(isStillBlocked))) return [];
    const [, file, line] = /\((.*):(\d+)\)$/.exec(frame)!;
    const text =
      `goroutines pile up here. After the test, ${pile.length} were still waiting ${WAITS[pile[0].status]}. ` +
      "Make sure that each one can end when it is no longer needed.";
    return [{ file, line: Number(line), text }];
  });
}

function blockedIn(all: readonly Goroutine[]): Goroutine[] {
  return all.filter(({ status, text, frames }) => WAITS[status] && frames.length > 0 && !IN_RPC.test(text));
}

function idOf({ text }: Goroutine): number {
  return Number(/\d+/.exec(text)![0]);
}

/** Counts the occasions on which goroutines were started. A pool of workers has consecutive ids, so it counts once. */
function countBatches(pile: readonly Goroutine[]): number {
  const ids = new Set(pile.map(idOf));
  return [...ids].filter((id) => !ids.has(id - 1)).length;
}
