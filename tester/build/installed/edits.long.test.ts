/** An edit to a course's file takes effect in its next command, also in the child processes that play the runs. */
import { spawn } from "node:child_process";
import { appendFileSync, mkdirSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { COURSE_KITS, kitRoot } from "../../base/kit-root";
import { builtPath } from "../../base/outputs";
import { readText } from "../../base/read-text";
import { runNode } from "../../cli/command.fixture";
import { folderWith } from "../course-sources/course.fixture";
import { LAUNCHER } from "../launcher";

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
  expect(await testReference()).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/leader in time, at 0\.0\d+ s/),
  });
});

test("an edit to a package that a test imports, which also regrades its lab part", async () => {
  const publish = (title: string) =>
    folderWith(
      {
        "package.json": '{ "name": "helpers", "version": "1.0.0" }',
        "index.js": `exports.TITLE = "${title}";`,
        "index.d.ts": "export const TITLE: string;",
      },
      join(course, "node_modules/helpers"),
    );
  const kitHash = (): string =>
    readText(course, COURSE_KITS, readdirSync(join(course, COURSE_KITS))[0], builtPath("hashes.json"));
  edit(TEST, 'export default scenario("ours"', 'import { TITLE } from "helpers";\nexport default scenario(TITLE');
  publish("first title");
  expect((await raftlab("list", "2a")).stdout).toContain("first title");
  const first = kitHash();
  publish("second title");
  expect((await raftlab("list", "2a")).stdout).toContain("second title");
  expect(kitHash()).not.toBe(first);
});

test("an edit to a test in watch mode, also after a mistake", async () => {
  folderWith(FILES, course);
  const args = ["test", "2a/ours", "--seed", "1", "--watch", "--impl", join(kitRoot(), "solutions-private/reference")];
  const child = spawn(process.execPath, [join(course, "node_modules/raftlab", LAUNCHER), ...args], { cwd: course });
  let printed = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk: Buffer) => (printed += String(chunk)));
  const until = async (words: string): Promise<string> => {
    while (!printed.includes(words) && child.exitCode === null) await sleep(50);
    const text = printed;
    printed = "";
    return text;
  };
  try {
    expect(await until("Waiting for a change in")).toMatch(/^Sandbox: [^]*Passed +ours/m);
    edit(TEST, "servers: 3", "servers: three");
    expect(await until("Waiting for a change in the tests")).toContain("Cannot find name 'three'");
    edit(TEST, '"ours"', '"renamed"');
    expect(await until("Ctrl-C: quit")).toMatch(/Passed +renamed/);
  } finally {
    child.kill();
  }
}, 300_000);

test.each(["labs/2a/hidden", "labs/2a/scenarios/linked.ts"])("a broken link at %s stops a command", async (path) => {
  symlinkSync("gone", join(course, path));
  const { code, stderr } = await raftlab("list");
  rmSync(join(course, path));
  expect([code, stderr]).toEqual([1, expect.stringContaining(`${path} is a link to gone, which doesn't exist.`)]);
});

test("an edit to the starter, and a page of the course's own", async () => {
  edit("starter/raft.ts", "\nexport class", "\n// Our own hint.\nexport class");
  const page = "# Ours\n\nThere is a leader within 9 s. Run `make watch-2a` tests. [Next](../2b/README.md)\n";
  folderWith({ "labs/2a/README.md": page }, course);
  const out = folderWith({});
  const { stderr } = await raftlab("handout", out, "--labs", "2a");
  expect(stderr.match(/\d \| .*/g)).toEqual([expect.stringContaining("// Our own hint.")]);
  appendFileSync(join(course, "raftlab.config.ts"), `\n${stderr.trim().split("\n").at(-1)}`);
  expect(await raftlab("handout", out, "--labs", "2a")).toMatchObject({ code: 0 });
  expect(readText(out, "starter/raft.ts")).toContain("// Our own hint.");
  expect(readText(out, "labs/2a/README.md")).toBe(page);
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
