/**
 * Adds a hidden test, a public test and a lab part to a copy of the kit, releases handouts in steps, and grades a
 * class.
 */
import { appendFileSync, cpSync, existsSync, readFileSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { parseTar } from "nanotar";
import { kitRoot } from "../../base/kit-root";
import { builtPath } from "../../base/outputs";
import { buildOutputs } from "../../build/bundling";
import { folderWith } from "../../build/course-sources/course.fixture";
import { listFiles } from "../../build/course-sources/list-files";
import { type } from "../../build/handout/desk.fixture";
import { FORMAT_NAMES } from "../../grade/formats/formats";
import { toyRaft } from "../../run/toy.fixture";
import { runNode } from "../command.fixture";
import { CANARY, kitText, kit, raftlab, leaksIn } from "./release.fixture";

function deadLinks(page: string): string[] {
  const links = readFileSync(page, "utf8").match(/(?<=\]\()(?!https?:)[^)#\s]+/g) ?? [];
  return links.map((link) => join(dirname(page), link)).filter((path) => !existsSync(path));
}

async function addSetting(text: string): Promise<void> {
  appendFileSync(join(kit, "raftlab.config.ts"), `${text}\n`);
  await buildOutputs(kit, ["settings.js"]);
}

test("a later handout adds what its parts need, and neither step has the hidden test", async () => {
  const out = folderWith({});
  const first = await raftlab("handout", out, "--labs", "2A", "--no-packed");
  expect(first.stdout).toContain("Lab parts: 2a.\nLeft out: 1 hidden test.\n");
  expect(first.stdout).toContain("uses them:\n  labs/2a/grading-notes.txt\n  starter/raft-solution.ts\nTo include");
  expect(leaksIn(out, [".", ".vscode"])).toEqual([]);
  expect(listFiles(out, "starter")).toEqual(["starter/raft.ts", "starter/tsconfig.json"]);
  expect(listFiles(out, "labs").filter((path) => !/^labs\/(2a\/|shared\/|[^/]+$)/.test(path))).toEqual([]);
  expect(readFileSync(join(out, "labs/2a/README.md"), "utf8")).not.toContain("../2b/");

  folderWith({ "labs/2a/hidden/copied.ts": "export {};" }, out);
  type(out, "git add --force labs/2a/hidden");
  expect((await raftlab("handout", out, "--force")).stderr).toContain("students would get labs/2a/hidden/copied.ts.");
  type(out, "git rm -rf labs/2a/hidden");

  folderWith({ "starter/raft.ts": `// A new remark.\n${kitText("starter/raft.ts")}` }, kit);
  const refusal = await raftlab("handout", out, "--labs", "3a,px-1");
  expect(refusal).toMatchObject({ code: 1, stderr: expect.stringContaining("1 | // A new remark.\n") });
  await addSetting(refusal.stderr.trim().split("\n").at(-1)!);
  const second = await raftlab("handout", out, "--labs", "3a,px-1");
  expect(second.stderr).toBe("");
  expect(second.stdout).toContain(
    "earlier handout: 2a.\nThe handout is missing lab parts that these need or link to: 2b, 2c.\n",
  );
  expect(second.stdout).toContain("Lab parts: 2a, 3a, px-1.\nNew: 3a, px-1.\n");
  expect(second.stdout).toContain("starter/raft.ts (the kit's new version is starter/raft.ts.new)");
  const has = (path: string) => existsSync(join(out, path));
  const wanted = ["starter/server.ts", "starter/px/client.ts", "labs/2b/scenarios", "labs/3a/lab.ts"];
  expect([...wanted, "starter/vr", "labs/2b/lab.ts"].filter(has)).toEqual(wanted);
  expect(leaksIn(out)).toEqual([]);

  await addSetting('export const givenAway = ["2a"];');
  expect((await raftlab("handout", out, "--force")).stdout).toContain("allows: the solution of 2a.\n");
  expect(readFileSync(join(out, "starter/raft.ts"), "utf8")).toMatch(/^\/\/ A new remark/);
  expect(type(folderWith({ "labs/2a/hidden/tried.ts": "" }, out), "git add -An")).not.toMatch(/hidden\/|\.new/);
});

const packed = folderWith({});

function releaseWithPage(page: string) {
  folderWith({ "README.md": `# Lab 9Z\n${page}`, "tips.md": "![a](a.png)", "a.png": "" }, join(kit, "labs/9z"));
  return raftlab("handout", packed, "--labs", "2a,9z", "--force");
}

test("a packed handout has only the released parts, with the same points as in grading", async () => {
  const out = packed;
  expect(await releaseWithPage("[tips](tips.md)")).toMatchObject({ code: 0 });
  const paths = readFileSync(join(out, "SHA256SUMS"), "utf8").match(/(?<= {2}).+/g)!;
  expect(paths.length).toBeLessThan(120);
  const readable = ["labs/2a/scenarios/re-election.ts", "labs/2a/scenarios/our-own.ts"];
  expect(paths).toEqual(expect.arrayContaining([...readable, ".devcontainer/devcontainer.json"]));
  expect(paths.filter((path) => path.endsWith(".md")).flatMap((page) => deadLinks(join(out, page)))).toEqual([]);
  expect(leaksIn(out)).toEqual([]);
  const tarball = listFiles(out, ".").find((path) => path.endsWith(".tgz"))!;
  const files = parseTar(gunzipSync(readFileSync(join(out, tarball))));
  const installed = folderWith(Object.fromEntries(files.map(({ name, text }) => [name, text])));
  symlinkSync(join(kitRoot(), "node_modules"), join(installed, "package/node_modules"), "junction");
  const theirs = (...args: string[]) =>
    runNode([join(installed, "package", builtPath("cli.js")), ...args], { cwd: out });
  const pointsIn = ({ stdout }: { stdout: string }) =>
    stdout.match(/^\w+\/[\w-]+\s+\d+/gm)!.map((row) => row.split(/\s+/));
  const ours = pointsIn(await raftlab("list", "2a", "9z"));
  expect(ours.slice(-3)).toEqual([
    ["2a/our-own", "3"],
    ["2a/xyzzy-test", "5"],
    ["9z/only", "100"],
  ]);
  expect(pointsIn(await theirs("list"))).toEqual(ours.filter(([name]) => !CANARY.test(name)));
  expect((await theirs("progress")).stdout).toContain("Lab 2A also has hidden tests, worth 5 of its 100 points.");
});

test("a link releases a file for good, and one into hidden/ stops the command", async () => {
  const refusal = await releaseWithPage("[notes](../2a/hidden/notes.md)");
  expect(refusal.stderr).toContain("links to labs/2a/hidden/notes.md");
  expect((await releaseWithPage("")).stdout).toMatch(/as they were released:\n.*9z\/a\.png\n.*9z\/tips\.md\n/);
  expect(["a.png", "tips.md"].map((name) => existsSync(join(packed, "labs/9z", name)))).toEqual([true, true]);
});

test("the hidden test counts, and only the instructor sees it", async () => {
  const submissions = folderWith({ "bob/raft.ts": toyRaft("") });
  cpSync(join(kitRoot(), "solutions-private/reference"), join(submissions, "ada"), { recursive: true });
  const out = join(folderWith({}), "grades");
  const plan = ["--labs", "2a/our-own,2a/xyzzy-test", "--seeds", "1", "--sandbox", "none"];
  const shown = ["--timelines", "all", "--anonymous", "--format", FORMAT_NAMES.join(",")];
  expect(await raftlab("grade", submissions, "--out", out, ...plan, ...shown)).toMatchObject({ code: 0 });
  expect(readFileSync(join(out, "students/ada/index.html"), "utf8")).toContain("8 of 8 points");
  expect(readFileSync(join(out, "students/bob/index.html"), "utf8")).toContain("hidden test 1");
  expect(leaksIn(out, ["students", "anonymous", ...FORMAT_NAMES])).toEqual([]);
  expect(leaksIn(out, ["instructor/bob"])).toContain("instructor/bob/timelines/2a-xyzzy-test-1.html");
});
