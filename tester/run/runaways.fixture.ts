/**
 * Test fixtures: bad submissions that no budget catches, each with its folder and description. Each hits the watchdog's
 * limit twice.
 */
export const RUNAWAYS: readonly (readonly [folder: string, fault: string])[] = [
  ["endless-arrows", "an endless chain of promises that no budget counts"],
  ["heap-bomb", "too many objects"],
  ["buffer-bomb", "too many buffers, which V8's heap doesn't count"],
];
