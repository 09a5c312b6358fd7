import { cpSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { parseTar } from "nanotar";
import { kitRoot } from "../../base/kit-root";
import { UsageError } from "../../base/usage-error";
import { folderWith } from "../../build/course-sources/course.fixture";
import { readManifest } from "../../build/installed/find-course";
import { vendorKit } from "../../build/installed/vendored-kit";
import { NO_FETCH, generateCourseFiles } from "../../build/installed/new-course";
import { listPackedFiles } from "../../build/installed/packed-files";
import { kitVersion } from "../../run/kit-identity";
import { raftlab, runNode } from "../command.fixture";

test("init from a checkout vendors a package of the kit into the course", async () => {
  const course = join(folderWith({}), "fall", "raft");
  expect(await raftlab(["init", course])).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(/^(Building .*\n)?$/),
  });
  const tarball = `vendor/raftlab-${kitVersion()}.tgz`;
  expect(readManifest(course).dependencies).toEqual({ raftlab: `file:${tarball}` });
  const names = parseTar(gunzipSync(readFileSync(join(course, tarball)))).map(({ name }) => name);
  expect(names).toEqual(listPackedFiles(kitRoot()).map((path) => `package/${path}`));
});

test("init from a git install vendors the built package, so that npm doesn't build it again", async () => {
  const manifest = { name: "raftlab", version: "1.0.0", files: [".raftlab/course-kit.js"] };
  const tools = folderWith({
    "package.json": JSON.stringify({ dependencies: { raftlab: "git+https://example.org/raftlab.git" } }),
    "node_modules/raftlab/package.json": JSON.stringify(manifest),
  });
  const kit = join(tools, "node_modules", "raftlab");
  const built = ["cli", "instructors", "settings", "course-kit"].map((name) => `.raftlab/${name}.js`);
  for (const path of [...built, ".go-version", "tester/build/installed/template"])
    cpSync(join(kitRoot(), path), join(kit, path), { recursive: true });
  const course = folderWith({});
  const env = { NODE_PATH: join(kitRoot(), "node_modules") };
  expect(await runNode([join(kit, built[0]), "init", course], { env })).toMatchObject({ code: 0, stderr: "" });
  expect(readManifest(course).dependencies).toEqual({ raftlab: "file:vendor/raftlab-1.0.0.tgz" });
  expect(readdirSync(join(course, "vendor"))).toEqual(["raftlab-1.0.0.tgz"]);
});

test("nothing is written if any file conflicts", async () => {
  const course = folderWith({ "README.md": "mine" });
  const { code, stderr } = await raftlab(["init", course, "--kit", "^1.2.0"]);
  expect(code).toBe(1);
  expect(stderr).toMatch(/README\.md exists, so nothing was written/);
  expect(readdirSync(course)).toEqual(["README.md"]);
  expect(readFileSync(join(course, "README.md"), "utf8")).toBe("mine");
});

test("a checkout that can't build the site's parts is rejected with a one-line error", () => {
  const checkout = folderWith({
    "package.json": '{ "name": "raftlab" }',
    ".raftlab/course-kit.js": "",
    ".raftlab/prepare-site.js": "process.exitCode = 1;",
  });
  const refusal = new UsageError(`${checkout} can't build the site's assets: run npm ci there.`);
  expect(() => vendorKit(checkout, ".")).toThrow(refusal);
});

test.each(["raftlab-1.tgz", "file:raftlab-1.tgz", "./raftlab-1.tgz"])("the course gets a copy of %s", (spec) => {
  expect(vendorKit(spec, folderWith({ "raftlab-1.tgz": "bytes" }))).toEqual({
    spec: "file:vendor/raftlab-1.tgz",
    files: [["vendor/raftlab-1.tgz", Buffer.from("bytes")]],
  });
});

test("a course lets npm 12 install from a URL only if raftlab comes from one", () => {
  const npmrcFor = (spec: string): string | undefined => generateCourseFiles(kitRoot(), spec).get(".npmrc");
  expect(npmrcFor("git+https://example.org/raftlab.git#v1")).toMatch(/^allow-git=root$/m);
  expect(npmrcFor("https://example.org/raftlab-1.tgz")).toMatch(/^allow-remote=root$/m);
  expect(["file:vendor/raftlab-1.tgz", "^1.2.0"].map(npmrcFor)).toEqual([NO_FETCH, NO_FETCH]);
});

test("npx fetches nothing in a checkout, or in a course that had its own .npmrc", async () => {
  const folder = folderWith({ ".npmrc": "fund=false" });
  await raftlab(["init", folder, "--kit", "^1.2.0"]);
  for (const each of [kitRoot(), folder])
    expect(readFileSync(join(each, ".npmrc"), "utf8")).toMatch(/^fund=false$[^]*^yes=false$/m);
});

test.each(["git+ssh://git@example.org/raftlab.git#v1", "https://example.org/raftlab-1.tgz", "^1.2.0"])(
  "the portable package source %s is used as is",
  (spec) => expect(vendorKit(spec, ".")).toEqual({ spec, files: [] }),
);
