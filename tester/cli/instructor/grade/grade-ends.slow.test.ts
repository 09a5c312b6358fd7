/**
 * No matter how or when a grading is stopped, it exits promptly and leaves no process behind. The long test tries more
 * cases.
 */
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { raftlab } from "../../command.fixture";
import { EndedGradings } from "./leftovers.fixture";
import { onLinux } from "../../../base/platform/systems.fixture";
import { longTests } from "../../../dev/sample.fixture";

const bombs = new EndedGradings(true);
const gradings = new EndedGradings(false);
afterAll(() => [bombs, gradings].forEach((each) => each.remove()));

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

longTests(() => {
  onLinux("if staged files vanish, the grader exits with or without SIGTERM, and a rerun recovers", async () => {
    const submissions = join(gradings.folder, "gone", "submissions");
    const vanish = (): void => {
      try {
        rmSync(submissions, { recursive: true, force: true });
      } catch {
        // The grader has just written another file there. Part of the folder was still removed, which is enough for
        // this test.
      }
    };
    const ended = await gradings.end("SIGTERM", 700, gradings.args("gone"), { happen: vanish });
    expect(ended.tookMs).toBeLessThan(END_MS);
    expect(await gradings.leftovers()).toEqual([]);

    const timer = setInterval(vanish, 5);
    const alone = await raftlab(gradings.args("gone"));
    clearInterval(timer);
    expect(await gradings.leftovers()).toEqual([]);
    expect(alone.code).toBe(3);
    // The control program is staged in the same folder, so it vanishes first, while it is being written or compiled.
    expect(alone.stderr).toMatch(/^raftlab: .*(control program|submissions)/m);
    expect(existsSync(join(gradings.folder, "gone", "grades.csv"))).toBe(false);

    const again = await raftlab(gradings.args("gone"));
    const calm = await raftlab(gradings.args("calm"));
    expect([again.code, calm.code]).toEqual([0, 0]);
    const csvOf = (out: string): string => readFileSync(join(gradings.folder, out, "grades.csv"), "utf8");
    expect(csvOf("gone")).toBe(csvOf("calm"));
  });
});
