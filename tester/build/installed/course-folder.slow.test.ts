/** Simulates an instructor's first week. */
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { gunzipSync } from "node:zlib";
import { strFromU8, unzipSync } from "fflate";
import { kitRoot } from "../../base/kit-root";
import { SITE } from "../../base/outputs";
import { runNode } from "../../cli/command.fixture";
import { folderWith } from "../course-sources/course.fixture";
import { listFiles } from "../course-sources/list-files";
import { prepareSiteParts } from "../site-parts";
import {
  expectFullPointsWithSalt,
  lock,
  PASSED,
  readmeCommands,
  readText,
  reference,
  runInstalled,
  shell,
  submissions,
  top,
  type WrittenGrades,
} from "./course-folder.fixture";
import { readManifest } from "./find-course";
import { listPackedFiles } from "./packed-files";
import { vendorKit } from "./vendored-kit";
import { sumBy } from "../../base/sum";
import { sampleOf } from "../../dev/sample.fixture";

/** Returns a page's first TypeScript block, whose first line names its file. */
function exampleOf(page: string): { path: string; text: string } {
  const [, text] = /^```ts\n([^]*?)^```/m.exec(readText(kitRoot(), "docs/extending", page))!;
  return { path: /labs\/\S+\.ts/.exec(text)![0], text };
}

const hidden = exampleOf("a-test.md");
const law = exampleOf("a-law.md");
const hiddenName = basename(hidden.path, ".ts");

/** Packs the kit as `init` does, and returns the arguments for `npm install`. Only the upgrade uses `npm pack`. */
function tarball(): string {
  const [[path, bytes]] = vendorKit(kitRoot(), top).files;
  writeFileSync(join(top, basename(path)), bytes);
  return `--ignore-scripts ../${basename(path)}`;
}

function installedFiles(course: string): string[] {
  const kit = join(course, "node_modules", "raftlab");
  const names = readdirSync(kit).filter((name) => name !== "node_modules");
  return names.flatMap((name) => listFiles(kit, name)).sort();
}

/** Creates a git repository with the kit's sources and its solutions, and returns its URL. */
function repository(): string {
  const folder = folderWith({});
  const git = `git --git-dir "${join(folder, ".git")}" -c user.name=t -c user.email=t@example.org`;
  // npm fetches the repository three times, and git would compress it again each time.
  shell(folder, "git init -q && git config core.compression 0 && git config pack.window 0");
  shell(kitRoot(), `${git} add -A && ${git} commit -qm kit`);
  return `git+${pathToFileURL(folder).href}#${shell(folder, "git rev-parse HEAD").trim()}`;
}

let latest: string | undefined;

/**
 * Moves the packages, the built kit and the grades over from the previous folder, so that each is created only once.
 * The kit and the grades are reused only if both sources produce the same files.
 */
function takeOver(folder: string): void {
  for (const name of ["node_modules", ".raftlab/kits", "grades"])
    if (latest !== undefined && existsSync(join(latest, name))) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      renameSync(join(latest, name), join(folder, name));
    }
  latest = folder;
}

beforeAll(() => prepareSiteParts(kitRoot()));

const kitHashes = new Set<string>();

/** CI builds one package and one course. */
const SOURCES = sampleOf([["tarball", tarball] as const, ["git", repository] as const], 2);
const [LAST_SOURCE] = SOURCES.at(-1)!;

describe.each(SOURCES)("with the package from %s", (source, specOf) => {
  const course = join(top, `${source}-course`);

  test("raftlab init creates a course with a copy of the built package", async () => {
    const tools = folderWith({ "package.json": "{}", "package-lock.json": lock() }, join(top, `${source}-tools`));
    takeOver(tools);
    rmSync(join(tools, "node_modules", "raftlab"), { recursive: true, force: true });
    shell(tools, `npm install ${specOf()}`);
    expect(await runInstalled(tools, `init ../${basename(course)}`)).toMatchObject(PASSED);
    const spec = `file:vendor/raftlab-${readManifest(kitRoot()).version}.tgz`;
    expect(readManifest(course).dependencies).toEqual({ raftlab: spec });
    takeOver(course);
    folderWith({ [hidden.path]: hidden.text, [law.path]: law.text }, course);
  });

  test("the package has exactly the listed files", () => {
    expect(installedFiles(course)).toEqual(listPackedFiles(kitRoot()));
  });

  test("the 2A handout includes the course's law but not its hidden test", async () => {
    const out = join(top, `${source}-handout`);
    expect(await runInstalled(course, `handout ${out} --labs 2a`, join(course, "labs"))).toMatchObject(PASSED);
    const files = readdirSync(out).flatMap((name) => listFiles(out, name));
    expect(files).toEqual(expect.arrayContaining([law.path, "labs/2a/README.md", "package-lock.json", ".gitignore"]));
    expect(files).not.toContain("labs/2b/README.md");
    expect(files.filter((file) => `${file}\n${readText(out, file)}`.includes(hiddenName))).toEqual([]);
  });

  test("three submissions get their grades, and the hidden test counts", async () => {
    const little = `--labs 2a/initial-election,2a/${hiddenName} --seeds 1 --timelines none --jobs 1`;
    rmSync(join(course, "grades", "grades.json"), { force: true });
    const graded = await runInstalled(course, `grade ${submissions} --out grades ${little}`);
    expect(graded).toMatchObject(PASSED);
    const { grades, provenance } = JSON.parse(readText(course, "grades", "grades.json")) as WrittenGrades;
    const earned = Object.fromEntries(grades.map(({ submission, labs }) => [submission, labs[0].earned]));
    expect(earned).toEqual({ broken: 0, right: 7, unfinished: 0 });
    const { tests } = grades.find(({ submission }) => submission === "right")!.labs[0];
    expect(tests.find(({ scenario }) => scenario.endsWith(hiddenName))).toMatchObject({ hidden: true, earned: 5 });
    const points = (await runInstalled(course, "list 2a")).stdout.match(/(?<=^2a\/\S+ +)\d+/gm)!;
    expect(sumBy(points, Number)).toBe(100);
    expect(kitHashes.add(provenance.kit.hash).size).toBe(1);
  });
});

describe("in a course", () => {
  const course = join(top, `${LAST_SOURCE}-course`);
  const kits = () => readdirSync(join(course, ".raftlab", "kits"));

  test("the README's commands after the handout give a correct Lab 2A full points", () => {
    rmSync(join(course, "grades"), { recursive: true, force: true });
    cpSync(join(submissions, "right"), join(course, "class", "right"), { recursive: true });
    const handout = readmeCommands.findIndex((command) => command.includes("raftlab handout"));
    shell(course, readmeCommands.slice(handout + 1).join(" && "));
    expectFullPointsWithSalt(course);
  });

  test("file timestamps have no effect", async () => {
    const before = kits();
    const later = new Date("2100-01-01");
    for (const folder of [course, join(course, ".raftlab", "kits", before[0])])
      utimesSync(join(folder, "raftlab.config.ts"), later, later);
    expect(await runInstalled(course, `bundle gradescope ${join(top, "grader.zip")} --labs 2a`)).toMatchObject(PASSED);
    expect(kits()).toEqual(before);
  });

  test("a kit refuses to run if its settings changed since the build, as a checkout does", async () => {
    const kit = join(course, ".raftlab", "kits", kits()[0]);
    const settings = readText(kit, "raftlab.config.ts");
    folderWith({ "raftlab.config.ts": settings.replace('"deductions": true', '"deductions": false') }, kit);
    const { stderr } = await runNode([join(kit, ".raftlab", "cli.js"), "bundle", "gradescope", join(top, "no.zip")]);
    folderWith({ "raftlab.config.ts": settings }, kit);
    expect(stderr).toContain("raftlab.config.ts has changed.");
  });

  test("a script that imports raftlab/kit has the course's tests", async () => {
    const script = `import { run } from "raftlab/kit";
      console.log((await run(process.argv[2], "2a/${hiddenName}/1")).verdict);`;
    folderWith({ "tools/try.mjs": script }, course);
    const printed = await runNode([join(course, "tools", "try.mjs"), join(submissions, "right")], { cwd: top });
    expect(printed).toEqual({ code: 0, stdout: "pass\n", stderr: "" });
  });

  test("a script that imports raftlab/testing boots a server", async () => {
    const script = `import { bootServer } from "raftlab/testing";
      console.log(JSON.stringify((await bootServer({ impl: process.argv[2] })).state));`;
    folderWith({ "tools/boot.mjs": script }, course);
    const printed = await runNode(["tools/boot.mjs", join(submissions, "right")], { cwd: course });
    expect(printed).toEqual({ code: 0, stdout: '{"term":0,"isLeader":false}\n', stderr: "" });
  });

  test("the grader for Classroom 50 has no hidden test, and gives the points of the handout", async () => {
    // Unpack the Docker image's files inside the course, so that the grader finds the course's packages.
    const zip = join(top, "public.zip");
    const image = join(course, "image");
    expect(await runInstalled(course, `bundle classroom50 ${zip} --labs 2a --seeds 1`)).toMatchObject(PASSED);
    const files = Object.entries(unzipSync(readFileSync(zip))).map(([name, bytes]) => [name, strFromU8(bytes)]);
    expect(files.filter(([, text]) => text.includes(hiddenName)).map(([name]) => name)).toEqual([]);
    folderWith(Object.fromEntries(files) as Record<string, string>, image);
    const repository = folderWith({ "raft.ts": readText(reference, "raft.ts") });
    const env = { KIT: join(image, "kit"), CLASSROOM: "c", ASSIGNMENT: "a", USERNAME: "ada", SUBMISSION_TAG: "s/1" };
    shell(repository, `python3 "${join(image, "autograder.py")}"`, env);
    expect(JSON.parse(readText(repository, "result.json"))).toMatchObject({ score: 95, "max-score": 95 });
  });

  test("the site builds without its packages, and has the law and licenses but not the hidden test", async () => {
    const packages = ["codemirror", "esbuild-wasm", "markdown-it", "highlight.js", "minisearch"];
    expect(packages.filter((name) => existsSync(join(course, "node_modules", name)))).toEqual([]);
    expect(await runInstalled(course, "site --labs 2a")).toMatchObject(PASSED);
    const site = join(course, SITE);
    const worker = gunzipSync(readFileSync(join(site, "playground-worker.js.packed"))).toString();
    expect([basename(law.path, ".ts"), hiddenName].map((name) => worker.includes(name))).toEqual([true, false]);
    expect(readText(site, "labs/2a/README.html")).toContain("<h1 id=");
    expect(readdirSync(site)).toEqual(expect.arrayContaining(["playground.js", "esbuild.wasm.packed"]));
    const licenses = readText(site, "THIRD-PARTY-LICENSES.txt");
    expect([...packages, "typescript", "quickjs-wasi"].filter((name) => !licenses.includes(`=\n${name} `))).toEqual([]);
  });

  test("a command warns about a test outside labs/", async () => {
    folderWith({ "hidden/lost.ts": hidden.text }, course);
    const { code, stderr } = await runInstalled(course, "list 2a");
    rmSync(join(course, "hidden"), { recursive: true });
    expect({ code, stderr }).toEqual({
      code: 0,
      stderr: expect.stringMatching(/^Note: hidden\/lost\.ts isn't used\./) as unknown,
    });
  });

  test("raftlab mutants points to a clone of the repository", async () => {
    expect((await runInstalled(course, "mutants")).stderr).toContain("a clone of raftlab's repository");
  });

  test("the manual's commands upgrade a course, and its handout keeps its lab parts", async () => {
    const out = join(top, "raft-labs");
    const { version } = readManifest(kitRoot());
    renameSync(join(top, `${LAST_SOURCE}-handout`), out);
    const before = readText(out, "SHA256SUMS");
    folderWith({ "package-lock.json": lock() }, course);
    rmSync(join(course, "node_modules", "raftlab"), { recursive: true });
    symlinkSync(kitRoot(), join(top, "raftlab"), "junction");
    const page = readText(kitRoot(), "docs/instructors/complaints-and-upgrades.md");
    const [, commands] = /^## Upgrade$[^]*?^```sh\n([^]*?)\n```/m.exec(page)!;
    // The checkout is already built, and other suites are using that build.
    for (const command of commands.split("\n"))
      shell(course, command.replace("VERSION", version!), { npm_config_ignore_scripts: "true" });
    expect(readManifest(course).dependencies).toEqual({ raftlab: `file:vendor/raftlab-${version}.tgz` });
    expect(installedFiles(course)).toEqual(listPackedFiles(kitRoot()));
    expect(readText(out, "SHA256SUMS")).toBe(before);
  });

  test("an error is reported with its file and line, and no grades are given", async () => {
    folderWith(
      { "labs/2a/hidden/wrong.ts": '\nimport { nothing } from "raftlab/kit";\nexport default nothing;\n' },
      course,
    );
    const { code, stderr } = await runInstalled(course, `grade ${submissions} --out none`);
    expect(stderr).toMatch(/^raftlab: labs\/2a\/hidden\/wrong\.ts:2: .* has no exported member 'nothing'/);
    expect({ code, isGraded: existsSync(join(course, "none")) }).toEqual({ code: 1, isGraded: false });
  });
});
