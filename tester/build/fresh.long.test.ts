/** Starts the launcher in a copy of the kit, before and after a change to its sources. */
import { statSync } from "node:fs";
import { join } from "node:path";
import { builtPath } from "../base/outputs";
import { runNode } from "../cli/command.fixture";
import { KitCopy } from "../dev/docs/kit-copy";
import { folderWith } from "./course-sources/course.fixture";
import { LAUNCHER } from "./launcher";

const copy = new KitCopy();
copy.copyBuild();
afterAll(() => copy.remove());

const ADDED = `import { scenario, reliable } from "raftlab/kit";
export default scenario("added", { points: 1, shows: ["election"], servers: 3, network: reliable }, async () => {});`;

const list = () => runNode([LAUNCHER, "list", "2a"], { cwd: copy.root });
const builtAtMs = (): number => statSync(join(copy.root, builtPath("cli.js"))).mtimeMs;

test("the launcher builds once after a change, and never starts a stale build", async () => {
  const first = builtAtMs();
  expect(await list()).toMatchObject({ code: 0, stderr: "" });
  expect(builtAtMs()).toBe(first);

  folderWith({ "labs/2a/scenarios/added.ts": `${ADDED} {` }, copy.root);
  expect(await list()).toEqual({ code: 1, stdout: "", stderr: expect.stringContaining("added.ts") });

  folderWith({ "labs/2a/scenarios/added.ts": ADDED }, copy.root);
  expect((await list()).stdout).toContain("2a/added");
  const second = builtAtMs();
  await list();
  expect(builtAtMs()).toBe(second);
});
