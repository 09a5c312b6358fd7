/**
 * The Node modules that a submission may import. The compiler adds this bundle only to programs that import one. It
 * runs with the submission's rights and uses only a realm's globals, so it follows the simulator's clock and random
 * numbers.
 */
import type { NodeModule } from "./names";
import { assert, strict } from "./assert";
import { random } from "./crypto";
import { events } from "./events";
import { timers } from "./timers";

export const modules: Record<NodeModule, object> = {
  assert,
  "assert/strict": strict,
  crypto: random,
  events,
  "timers/promises": timers,
};
