/** Commands that cover a whole submission respect `--protocol`, and make passes `PROTOCOL` to them. */
import { spawnSync } from "node:child_process";
import { kitRoot } from "../../base/kit-root";
import { raftlab } from "../command.fixture";
import { testIf } from "../../dev/skip.fixture";

test("progress shows the protocol's lab parts, and then the service built on it", async () => {
  const { stdout, code } = await raftlab(["progress", "--protocol", "vr"]);
  expect(code).toBe(0);
  expect(stdout.match(/^\S+(?= *\[)/gm)?.slice(0, 4)).toEqual(["VR-1", "VR-2", "3A", "3B"]);
  expect(stdout).toContain("Next: make test-vr-1. What to build: labs/vr-1/README.md");
});

test("submit-check takes the protocol's starter, for the service too", async () => {
  const { stdout, code } = await raftlab(["submit-check", "3a", "--protocol", "px"]);
  expect(code).toBe(0);
  expect(stdout).toMatch(/^ {2}replica\.ts /m);
  expect(stdout).toContain("Lab 3A  can be graded");
});

const withMake = testIf(spawnSync("make", ["--version"]).status === 0, "no make");

withMake.each(["progress", "submit-check", "live"])("make %s forwards PROTOCOL", (target) => {
  const { stdout } = spawnSync("make", ["-n", "-o", "packages", target, "PROTOCOL=vr"], {
    cwd: kitRoot(),
    encoding: "utf8",
  });
  expect(stdout).toMatch(new RegExp(`${target} .*--protocol "vr"`));
});
