/** A student's everyday task, through make: see a test fail, replay the failure, and pass after the fix. */
import { spawnSync } from "node:child_process";
import { kitRoot } from "../../../tester/base/kit-root";
import { folderWith } from "../../../tester/build/course-sources/course.fixture";
import { demoClass } from "./demo-class";

const [right, wrong] = demoClass();

function make(...words: string[]) {
  const env = { ...process.env, NO_COLOR: "1", FORCE_COLOR: undefined };
  return spawnSync("make", ["-o", "packages", ...words], { cwd: kitRoot(), env, encoding: "utf8" });
}

test("a double vote fails Lab 2A, fails its replay, and passes once it is fixed", () => {
  const impl = folderWith(wrong.sources);
  const tested = make("test-2a", `IMPL=${impl}`, "FIRST=1");
  expect(tested).toMatchObject({ status: 2, stdout: expect.stringMatching(/FAILED[^]*raft\.ts/) });
  const [token] = /2a\/[\w-]+\/\d+\S*/.exec(tested.stdout)!;
  const replayed = make("replay", `TOKEN=${token}`, `IMPL=${impl}`);
  expect(replayed).toMatchObject({ status: 2, stdout: expect.stringContaining("FAILED") });

  folderWith(right.sources, impl);
  const passed = make("test-2a", `IMPL=${impl}`);
  expect(passed).toMatchObject({ status: 0, stdout: expect.stringContaining("100 of 100") });
});
