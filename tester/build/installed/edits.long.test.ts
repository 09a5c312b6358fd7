/** An edit to a course's file takes effect in its next command, also in the child processes that play the runs. */
import { appendFileSync, mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { readText } from "../../base/read-text";
import { runNode } from "../../cli/command.fixture";
import { folderWith } from "../course-sources/course.fixture";
import { LAUNCHER } from "../lab-scripts";

const TEST = "labs/2a/scenarios/ours.ts";
const LAW = "labs/2a/laws/ours.ts";
const SETTINGS = "raftlab.config.ts";

const FILES = {
  "package.json": JSON.stringify({ dependencies: { raftlab: "*" } }),
  [SETTINGS]: 'export const bounds = { leaderWithinMs: { is: 5_000, because: "It is enough." } };\n',
  [TEST]: `import { reliable, scenario } from "raftlab/kit";
export default scenario("ours", { points: 2, shows: ["election"], servers: 3, network: reliable }, async ({ demands }) => {
  await demands.leader();
});
`,
  [LAW]: `import { law } from "raftlab/kit";
export default law("Terms are small", { source: "our course", often: "a timeout is short." }, () => ({
  state: ({ term }) => (term < 99 ? undefined : { what: "A term is too large.", expected: "less", got: "more" }),
}));
`,
  "starter/raft.ts": readText(kitRoot(), "starter/raft.ts"),
};

const course = folderWith(FILES);
mkdirSync(join(course, "node_modules"));
symlinkSync(kitRoot(), join(course, "node_modules/raftlab"), "junction");

const raftlab = (...args: string[]) =>
  runNode([join(course, "node_modules/raftlab", LAUNCHER), ...args], { cwd: course });
const testReference = () =>
  raftlab("test", "2a/ours", "--seed", "1", "--no-shrink", "--impl", join(kitRoot(), "solutions-private/reference"));

/** Changes one file, and leaves the others as they were at first. */
function edit(path: keyof typeof FILES, from: string, to: string): void {
  folderWith({ ...FILES, [path]: FILES[path].replace(from, to) }, course);
}

test("before any edit, the reference passes", async () => {
  expect(await testReference()).toMatchObject({ code: 0 });
});

test("an edit to a test", async () => {
  edit(TEST, "servers: 3", "servers: 7");
  const { stdout } = await raftlab(
    "export",
    "2a/ours/1",
    "--to",
    "jsonl",
    "--impl",
    join(kitRoot(), "solutions-private/reference"),
  );
  expect(stdout).toContain('"servers":7');
});

test("an edit to a law", async () => {
  edit(LAW, "term < 99", "term < 1");
  expect(await testReference()).toMatchObject({ code: 1, stdout: expect.stringContaining("A term is too large.") });
});

test("an edit to the settings", async () => {
  edit(SETTINGS, "5_000", "1");
  expect(await testReference()).toMatchObject({ code: 1, stdout: expect.stringMatching(/\b(1 ms|0\.001 s)/) });
});

test("an edit to the starter", async () => {
  edit("starter/raft.ts", "\nexport class", "\n// Our own hint.\nexport class");
  const out = folderWith({});
  expect(await raftlab("handout", out, "--labs", "2a")).toMatchObject({ code: 0 });
  expect(readText(out, "starter/raft.ts")).toContain("// Our own hint.");
});

test.each([
  ["process.pid.length;", /^raftlab: labs\/2a\/laws\/ours\.ts:5: Property 'length' does not exist on type 'number'/],
  ['JSON.parse("{");', /^raftlab: labs\/2a\/laws\/ours\.ts:5: .*JSON/],
  ['import "../../../tester/course/registry";', /^raftlab: labs\/2a\/laws\/ours\.ts:5: .*from "raftlab\/kit"\.$/m],
])("the mistake %s is reported with its line", async (mistake, message) => {
  folderWith(FILES, course);
  appendFileSync(join(course, LAW), mistake);
  expect(await raftlab("list")).toMatchObject({ code: 1, stderr: expect.stringMatching(message) });
});
