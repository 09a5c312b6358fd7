/** Runs the requests to Canvas or Moodle for a whole class, a few students at a time. */
import pLimit from "p-limit";
import type { OnProgress } from "./service";
import { Refusal, Unavailable } from "./connection";

/** Canvas charges parallel requests against a token's quota, and a Moodle may be a small server. */
const AT_ONCE = 4;

/** Returns the results in the order of the items. After an error it starts no more work, and awaits what has begun. */
export async function mapInParallel<Item, Result>(
  items: readonly Item[],
  work: (item: Item) => Promise<Result>,
  onProgress?: OnProgress,
): Promise<Result[]> {
  const limit = pLimit(AT_ONCE);
  const results: Result[] = [];
  const errors: unknown[] = [];
  let done = 0;
  const run = async (item: Item, i: number): Promise<void> => {
    if (errors.length > 0) return;
    results[i] = await work(item);
    onProgress?.(++done, items.length);
  };
  await Promise.all(items.map((item, i) => limit(() => run(item, i).catch((error: unknown) => errors.push(error)))));
  if (errors.length > 0) throw errors[0];
  return results;
}

/** The command gives up at this many outages. Each has already taken half a minute of retries. */
const OUTAGES_MAX = 4;

/**
 * During a download from or an upload to Canvas or Moodle, keeps one student's failed request from stopping the whole
 * class, unless the service is down for all.
 */
export class Failures {
  private outages = 0;

  /** Returns why a request failed, as a clause. @throws the error, if it isn't about one student */
  explain(error: unknown): string {
    if (error instanceof Refusal) return error.message;
    if (error instanceof Unavailable && ++this.outages < OUTAGES_MAX) return error.message;
    throw error;
  }
}
