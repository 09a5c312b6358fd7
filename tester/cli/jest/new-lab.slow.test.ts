/** A lab part is one folder and one line in a list: added to a copy of the kit, it is built and run. */
import { execFileSync } from "node:child_process";
import { appendFileSync, cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { Folders, toyRaft } from "../../run/toy.fixture";
import { runNode } from "../command.fixture";

const kit = mkdtempSync(join(tmpdir(), "new-lab-"));
const folders = new Folders();
afterAll(() => {
  rmSync(kit, { recursive: true });
  folders.remove();
});

const SCENARIO = `import { reliable } from "../../engine/net/profile";
import { scenario } from "../../course/scenario";

export default scenario("a quiet second", { points: 100, shows: [], servers: 3, network: reliable }, ({ cluster }) =>
  cluster.sleep(1_000),
);
`;

const RECORD = `import type { LabPart } from "../../course/lab-part";
import quietSecond from "./quiet-second";

export default {
  ...{ title: "silence", role: "raft", protocol: "raft", standsOn: [], gaps: [], targetCpuMs: 10, teaches: {} },
  scenarios: { "quiet-second": quietSecond },
} satisfies LabPart;
`;

test("a folder and a line make a lab part that runs", async () => {
  const isTaken = (path: string) => !/node_modules|\.git$|\.raftlab$|solutions-private/.test(path);
  cpSync(kitRoot(), kit, { recursive: true, filter: isTaken });
  symlinkSync(join(kitRoot(), "node_modules"), join(kit, "node_modules"), "junction");

  mkdirSync(join(kit, "labs/9z"));
  writeFileSync(join(kit, "labs/9z/quiet-second.ts"), SCENARIO);
  writeFileSync(join(kit, "labs/9z/lab.ts"), RECORD);
  appendFileSync(join(kit, "labs/labs.ts"), `export { default as "9z" } from "./9z/lab";\n`);

  execFileSync("npm", ["run", "--silent", "build"], { cwd: kit });
  const impl = folders.add(toyRaft(""));
  const printed = await runNode([join(kit, ".raftlab/cli.js"), "test", "9z", "--impl", impl, "--seeds", "2"]);
  expect(printed).toMatchObject({ code: 0, stderr: "" });
  expect(printed.stdout).toContain("Passed  a quiet second");
}, 120_000);
