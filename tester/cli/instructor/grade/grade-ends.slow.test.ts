/**
 * No matter how or when a grading is stopped, it exits promptly and leaves no process behind. The long test tries more
 * cases.
 */
import { EndedGradings } from "./leftovers.fixture";
import { onLinux } from "../../../base/platform/systems.fixture";

const bombs = new EndedGradings(true);
afterAll(() => bombs.remove());

/** When to stop the grading: during startup, during sandbox setup, and midway. */
const INSTANTS_MS = [350, 900, 1_900];
/** Much shorter than the resource bombs would run, but long enough for the slowest machine to exit. */
const END_MS = 20_000;

onLinux.each(["SIGTERM", "SIGKILL"] as const)("%s", async (signal) => {
  for (const afterMs of INSTANTS_MS) {
    const ended = await bombs.end(signal, afterMs, bombs.args("killed"));
    expect({ signal, afterMs, left: await bombs.leftovers() }).toEqual({ signal, afterMs, left: [] });
    expect(ended.tookMs).toBeLessThan(END_MS);
  }
});
