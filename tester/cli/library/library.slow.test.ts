/** Tests raftlab/kit as labs and plain Node scripts use it. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { kitRoot } from "../../base/kit-root";
import { BUILT } from "../../base/outputs";
import { folderWith } from "../../build/course-sources/course.fixture";
import { toyRaft } from "../../run/toy.fixture";
import { runNode } from "../command.fixture";

/** A script can import the checkout by its package name only from inside the checkout. */
const scripts = mkdtempSync(join(kitRoot(), BUILT, "scripts-"));
afterAll(() => rmSync(scripts, { recursive: true }));

/** Runs a script, and returns the JSON that it prints. */
async function printedBy(name: string, text: string, ...args: string[]): Promise<unknown> {
  writeFileSync(join(scripts, name), text);
  const { code, stdout, stderr } = await runNode([join(scripts, name), ...args]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  return JSON.parse(stdout);
}

const LEADS = toyRaft("").replace("{ term: 0, isLeader: false }", "{ term: 1, isLeader: true }");

test("labs import only each other and the kit, which needs neither Node nor the explanation code", async () => {
  const options = { absWorkingDir: kitRoot(), bundle: true, write: false, metafile: true } as const;
  const { inputs } = (await build({ ...options, entryPoints: ["labs/labs.ts"], platform: "browser" })).metafile;
  const ofLabs = Object.keys(inputs).filter((file) => file.startsWith("labs/"));
  const imported = ofLabs.flatMap((file) => inputs[file].imports).filter(({ path }) => !path.startsWith("labs/"));
  expect(new Set(imported.map(({ path, original = path }) => original))).toEqual(new Set(["raftlab/kit"]));
  expect(Object.keys(inputs).filter((file) => /^tester\/(explain|report|history|grade|cli)\//.test(file))).toEqual([]);
});

test("a script whose runner resolves raftlab/kit to the source, as tsx does, can call run", async () => {
  const contents = `import { run } from "raftlab/kit";
    run(process.argv[2], "2a/lone-server/7").then(({ verdict }) => console.log(JSON.stringify(verdict)));`;
  const alias = { "raftlab/kit": join(kitRoot(), "tester/kit.ts") };
  const options = { bundle: true, write: false, platform: "node", alias } as const;
  const [{ text }] = (await build({ ...options, stdin: { contents, resolveDir: kitRoot() } })).outputFiles;
  expect(await printedBy("source.cjs", text, folderWith({ "raft.ts": LEADS }))).toBe("pass");
});

test("run plays a token with edits", async () => {
  const script = `require("raftlab/kit").run(process.argv[2], "2b/explored-3/1+h0-1.3").then(({ token }) => console.log(JSON.stringify(token)));`;
  expect(await printedBy("edits.cjs", script, folderWith({ "raft.ts": LEADS }))).toBe("2b/explored-3/1+h0-1.3");
});

test("run accepts tokens and a script's own scenarios, including in concurrent calls", async () => {
  const script = `import { lab, law, reliable, run, scenario } from "raftlab/kit";
    const [impl] = process.argv.slice(2);
    const idle = scenario("idle", { points: 1, shows: [], servers: 1, network: reliable }, ({ cluster }) => cluster.sleep(9));
    const part = lab({ title: "shy", laws: [law("Nobody leads", {}, () => ({ state: () => "Somebody leads." }))] });
    const runs = await Promise.all([
      run(impl, "2a/lone-server/7"), run(impl, "2a/lone-server", 7), run(impl, idle, 3), run(impl, idle, 3, part),
    ]);
    const refused = await Promise.allSettled([run(impl, "2a/lone-servers"), run(impl, idle, -1), run(impl, "3a/basic")]);
    console.log(JSON.stringify({ runs, refused: refused.map(({ reason }) => reason.message) }));`;
  const impl = folderWith({ "raft.ts": LEADS });
  const { runs, refused } = (await printedBy("run.mjs", script, impl)) as { runs: object[]; refused: string[] };
  expect(runs[0]).toMatchObject({ verdict: "pass", token: "2a/lone-server/7", message: "" });
  expect(runs[1]).toEqual(runs[0]);
  expect(runs[2]).toMatchObject({
    verdict: "pass",
    events: expect.arrayContaining([expect.objectContaining({ seed: 3 })]) as unknown,
  });
  expect(runs[3]).toMatchObject({ verdict: "fail", violation: { law: "nobody-leads" } });
  expect(runs[3]).toHaveProperty("message", expect.stringMatching(/Nobody leads\n[^]*Somebody leads\.(?![^]*Replay)/));
  expect(refused).toEqual([
    'Lab 2a has no test "lone-servers". Did you mean 2a/lone-server?',
    "In run, the seed must be a non-negative integer, but is -1.",
    expect.stringContaining("There is no server.ts"),
  ]);
});

test("checkHistory judges a file or bytes, and gradeClass returns the grades that it writes", async () => {
  const script = `const { checkHistory, gradeClass } = require("raftlab/kit");
    const [folder] = process.argv.slice(2);
    const history = (read) => Buffer.from([["invoke", "write", 1], ["ok", "write", 1], ["invoke", "read", null], ["ok", "read", read]]
      .map(([type, f, value]) => JSON.stringify({ process: 0, type, f, value })).join("\\n"));
    const verdicts = [history(1), history(2), folder + "/notes.txt"].map((each) => checkHistory(each).verdict);
    gradeClass(folder + "/class", { out: folder + "/grades", labs: ["2a/lone-server"], seeds: 1, sandbox: "none", jobs: 1,
      formats: ["junit", "autolab"], due: new Date(0) })
      .then((grades) => console.log(JSON.stringify({ verdicts, grades })));`;
  const folder = folderWith({ "notes.txt": "hello", "class/ada/raft.ts": LEADS, "class/bob/notes.txt": "" });
  expect(await printedBy("grade.cjs", script, folder)).toMatchObject({
    verdicts: ["linearizable", "not", "unknown"],
    grades: [
      { submission: "ada", earned: 3, points: 3, labs: [{ lab: "2a", tests: [{ verdict: "pass" }] }] },
      { submission: "bob", earned: 0, labs: [{ status: "rejected" }] },
    ],
  });
  expect(["grades.json", "junit", "autolab"].filter((name) => !existsSync(join(folder, "grades", name)))).toEqual([]);
});

test("gradeClass reads a roster's times in the time zone that it is given", async () => {
  const script = `const [folder] = process.argv.slice(2);
    require("raftlab/kit").gradeClass(folder + "/class", { out: folder + "/grades", labs: ["2a/lone-server"], seeds: 1, sandbox: "none",
      jobs: 1, roster: folder + "/roster.csv", due: "2026-12-08T07:59Z", timeZone: "America/Los_Angeles", latePenalty: 100 })
      .then((grades) => console.log(JSON.stringify(grades)));`;
  const folder = folderWith({ "roster.csv": "name,submitted\nada,2026-12-08 03:00\n", "class/ada/raft.ts": LEADS });
  expect(await printedBy("late.cjs", script, folder)).toMatchObject([{ earned: 0, labs: [{ earned: 3 }] }]);
});
