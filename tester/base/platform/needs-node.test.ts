/** Tests that the kit's programs refuse a Node that is older than the one that package.json names. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../kit-root";

const oldest = Number(/\d+/.exec(JSON.parse(readFileSync(join(kitRoot(), "package.json"), "utf8")).engines.node));

function loadAs(major: number, file: string) {
  const script = `Object.defineProperty(process.versions, "node", { value: "${major}.1.0" }); require("./${file}");`;
  const { status, stderr } = spawnSync(process.execPath, ["-e", script], { cwd: kitRoot(), encoding: "utf8" });
  return { status, stderr };
}

test.each(["tester/build/refresh.cjs", ".raftlab/cli.js", ".raftlab/api.js"])("%s stops an older Node", (file) => {
  expect(loadAs(oldest - 1, file)).toEqual({
    status: 3,
    stderr: `raftlab: Install Node ${oldest} or later, from nodejs.org. This is Node ${oldest - 1}.1.0.\n`,
  });
});

test.each([oldest, oldest + 1])("Node %i may load the kit", (major) => {
  expect(loadAs(major, ".raftlab/api.js")).toEqual({ status: 0, stderr: "" });
});
