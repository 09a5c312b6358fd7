/** Removes the grader's staged copies of the submissions while it works. */
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { raftlab } from "../../command.fixture";
import { EndedGradings } from "./leftovers.fixture";
import { onLinux } from "../../../base/platform/systems.fixture";

const gradings = new EndedGradings(false);
afterAll(() => gradings.remove());

/** Long enough for the slowest machine to exit. */
const END_MS = 20_000;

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
  // The control program is staged in the same folder. If it vanishes, grading stops, and otherwise nobody gets a grade.
  const hasTable = existsSync(join(gradings.folder, "gone", "grades.csv"));
  expect(hasTable ? alone.stdout : alone.stderr).toMatch(
    hasTable ? /^0 submissions graded/m : /^raftlab: .*(control program|submissions)/m,
  );

  const again = await raftlab(gradings.args("gone"));
  const calm = await raftlab(gradings.args("calm"));
  expect([again.code, calm.code]).toEqual([0, 0]);
  const csvOf = (out: string): string => readFileSync(join(gradings.folder, out, "grades.csv"), "utf8");
  expect(csvOf("gone")).toBe(csvOf("calm"));
});
