import { mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CLASS_FILE } from "../grade/platforms/downloaded/class-file";
import { DOWNLOADED } from "../grade/platforms/downloaded/downloaded";
import type { Manifest } from "../grade/platforms/platform";
import { clearLogs, enrollClass, LATE, ON_TIME } from "./canvas/class.fixture";
import { CanvasStandIn } from "./canvas/stand-in.fixture";
import { NO_INTERFERENCE } from "./server.fixture";
import { classIn, download, scratchFolders, TOKEN } from "./session.fixture";
import { earlierFolderOf } from "./class-folder";

const newFolder = scratchFolders();
let canvas: CanvasStandIn;
let out: string;

beforeEach(async () => {
  canvas = await new CanvasStandIn(TOKEN).start();
  canvas.pageSizeMax = 4;
  enrollClass(canvas, 10, ({ login }) => ({ "raft.ts": `// by ${login}` }));
  out = newFolder();
});
afterEach(() => canvas.stop());

const read = (path: string): string => readFileSync(join(out, path), "utf8");
const asTheGraderSeesIt = (): Manifest => DOWNLOADED.manifest!.read(read(CLASS_FILE), join(out, CLASS_FILE));
const endOf = (minute: string): number => Date.parse(`${minute}:59Z`);

test("the grader gets the students, teams, times, deadlines and the maximum, from all pages of results", async () => {
  await download(canvas.url, out);
  const { submissions, people, assignment } = asTheGraderSeesIt();
  expect([...submissions.keys()]).toEqual(["group-1", "s4", "s5", "s6", "s7", "s8", "s9"]);
  expect(read("group-1/raft.ts")).toBe("// by s3");
  expect(submissions.get("group-1")?.submitters.map(({ login }) => login)).toEqual(["s1", "s2", "s3"]);
  expect(submissions.get("s4")?.submittedAtMs).toBe(Date.parse(LATE));
  expect(assignment).toMatchObject({ maximum: 20, dueMs: endOf("2026-12-08T04:59") });
  expect(people).toHaveLength(10);
  expect(people!.slice(2, 6)).toMatchObject([
    { id: "S5003", team: "Group 1", section: "Monday", dueMs: assignment!.dueMs },
    { team: "", dueMs: assignment!.dueMs },
    { dueMs: endOf("2026-12-10T04:59") },
    { section: "Tuesday", dueMs: endOf("2026-12-09T04:59") },
  ]);
});

test("an override may also be earlier than the assignment's deadline, or have none", async () => {
  canvas.overrides.push({ students: [5007], dueAt: "2026-12-06T12:00:00Z" }, { students: [5004], dueAt: null });
  await download(canvas.url, out);
  const { people, assignment } = asTheGraderSeesIt();
  expect(assignment?.dueMs).toBe(endOf("2026-12-08T04:59"));
  expect([3, 6, 7].map((i) => people![i].dueMs)).toEqual([
    undefined,
    endOf("2026-12-06T12:00"),
    endOf("2026-12-08T04:59"),
  ]);
});

test("a second download fetches only new attempts, and keeps the files that they replace", async () => {
  await download(canvas.url, out);
  canvas.submit(canvas.students[6], { "lab.zip": "new" }, LATE);
  canvas.students[7].login = "renamed";
  clearLogs(canvas);
  expect(await download(canvas.url, out)).toMatchObject({ fetched: ["s7"], replaced: ["s7"] });
  expect(canvas.store.log).toHaveLength(1);
  expect(readdirSync(join(out, "s7"))).toEqual(["lab.zip"]);
  expect(read(`${classIn(out).submissions[4].earlier[0].folder}/raft.ts`)).toBe("// by s7");
  expect(classIn(out).students[7]).toMatchObject({ login: "renamed", folder: "s8" });
});

test("a team is those who submitted together, whichever groups they are in now", async () => {
  const [, second, third] = canvas.students;
  const folders = async (): Promise<unknown[]> =>
    (await download(canvas.url, out)).contents.students.map(({ folder }) => folder).filter((_, i) => i < 3 || i > 7);
  canvas.students[9].group = canvas.students[8].group = 1;
  second.group = 2;
  canvas.enroll("Student 11", "s11", { group: 2 });
  expect(await folders()).toEqual(["group-1", "group-1", "group-1", "s9", undefined, undefined]);
  canvas.submit(third, { "raft.ts": "again" }, LATE);
  expect(await folders()).toEqual(["group-1", "s2", "group-1", "group-1", "group-1", undefined]);
  expect(read("s2/raft.ts")).toBe("// by s3");
});

test("a second download at the same time is refused, and changes nothing", async () => {
  let second: Promise<unknown> | undefined;
  canvas.site.interfere = async ({ url }, handle) => {
    if (url.pathname.endsWith("/sections")) await (second ??= download(canvas.url, out).catch(String));
    return handle();
  };
  await download(canvas.url, out);
  expect(await second).toContain("writing into this folder");
  expect(readdirSync(out).filter((name) => !/^s\d$/.test(name))).toEqual([".gitignore", "group-1", CLASS_FILE]);
});

test("a download that was killed before its first class file, or just after a move, resumes", async () => {
  mkdirSync(join(out, ".download"), { recursive: true });
  await download(canvas.url, out);
  const { version } = classIn(out).submissions[4];
  canvas.submit(canvas.students[6], { "lab.zip": "new" }, LATE);
  mkdirSync(join(out, ".earlier"));
  renameSync(join(out, "s7"), join(out, earlierFolderOf("s7", version)));
  expect(asTheGraderSeesIt().submissions.get("s7")?.problem).toContain("Run raftlab download again");
  await download(canvas.url, out);
  expect([readdirSync(join(out, ".earlier")).length, read("s7/lab.zip")]).toEqual([1, "new"]);
  expect([...asTheGraderSeesIt().submissions.keys()]).toContain(earlierFolderOf("s7", version));
});

test("a file that doesn't arrive whole withholds one grade, until the next download has it", async () => {
  const { id } = canvas.students[3].files[0];
  canvas.store.interfere = ({ url }, handle) => (url.pathname.endsWith(`/${id}`) ? { body: "//" } : handle());
  expect([...(await download(canvas.url, out)).problems]).toEqual([["s4/raft.ts", "Canvas sent 2 of its 8 bytes"]]);
  const open = (): string[] =>
    [...asTheGraderSeesIt().submissions].flatMap(([name, { problem }]) => (problem ? [name] : []));
  expect(open()).toEqual(["s4"]);
  canvas.store.interfere = NO_INTERFERENCE;
  expect((await download(canvas.url, out)).fetched).toEqual(["s4"]);
  expect(open()).toEqual([]);
});

test("an interrupted download leaves no old file under a new time", async () => {
  await download(canvas.url, out);
  canvas.submit(canvas.students[6], { "raft.ts": "new" }, LATE);
  canvas.site.interfere = (asked, handle) => {
    if (asked.url.pathname.endsWith("/download")) canvas.token = "expired";
    return handle();
  };
  await expect(download(canvas.url, out)).rejects.toThrow("doesn't accept the token");
  expect(readdirSync(join(out, "s7"))).toEqual([]);
  expect(asTheGraderSeesIt().submissions.get("s7")?.problem).toContain('lacks its file "raft-1.ts"');
});

test("a file above the limit isn't fetched, and withholds the grade only if it may be code", async () => {
  canvas.submit(canvas.students[6], { "demo.mp4": "", "raft.ts": "code" }, ON_TIME);
  canvas.submit(canvas.students[7], { "lab.zip": "" }, ON_TIME);
  for (const i of [6, 7]) canvas.students[i].files[0].size = 2 ** 30;
  expect([...(await download(canvas.url, out)).problems.keys()].sort()).toEqual(["s7/demo.mp4", "s8/lab.zip"]);
  expect(["s7", "s8"].map((name) => asTheGraderSeesIt().submissions.get(name)?.problem !== undefined)).toEqual([
    false,
    true,
  ]);
});

test("a submission of text or a link gets no grade until its code is there", async () => {
  canvas.submit(canvas.students[6], {}, ON_TIME);
  await download(canvas.url, out);
  expect(asTheGraderSeesIt().submissions.get("s7")?.problem).toContain("typed text or a link");
  writeFileSync(join(out, "s7/raft.ts"), "");
  await download(canvas.url, out);
  expect(asTheGraderSeesIt().submissions.get("s7")?.problem).toBeUndefined();
});

test("no name leaves its folder or replaces another file", async () => {
  const names = [
    "../../up.ts",
    "/root.ts",
    "..\\win.ts",
    "..",
    "nul",
    "a",
    "a/b",
    "RAFT.ts",
    "raft.ts.new",
    "raft.ts",
    `${"明".repeat(200)}.ts`,
  ];
  canvas.students[6].usedNames = [];
  canvas.submit(canvas.students[6], Object.fromEntries(names.map((name) => [name, name])), ON_TIME);
  Object.assign(canvas.students[6], { login: "../..", name: "../.." });
  await download(canvas.url, out);
  const folder = classIn(out).students[6].folder!;
  const entries = readdirSync(join(out, folder), { recursive: true, withFileTypes: true }).filter((each) =>
    each.isFile(),
  );
  expect(entries.map((each) => readFileSync(join(each.parentPath, each.name), "utf8")).sort()).toEqual(names.sort());
  expect(readdirSync(join(out, ".."))).toEqual(["class"]);
});

test("a login that two students share identifies neither", async () => {
  canvas.students[7].login = "S7";
  await download(canvas.url, out);
  expect(classIn(out).students.slice(6, 8)).toMatchObject([
    { login: "", folder: "s7" },
    { login: "", folder: "s7-2" },
  ]);
});

test("a folder in other use is refused", async () => {
  await download(canvas.url, out);
  writeFileSync(join(out, CLASS_FILE), read(CLASS_FILE).replace("assignments/34", "assignments/35"));
  await expect(download(canvas.url, out)).rejects.toThrow("has another assignment");
  const other = newFolder();
  mkdirSync(join(other, "ada"), { recursive: true });
  await expect(download(canvas.url, other)).rejects.toThrow("isn't empty");
});
