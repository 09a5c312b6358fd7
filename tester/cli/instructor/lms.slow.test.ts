/** Runs `download`, `grade` and `upload` as start.md says, against the stand-in of Canvas. */
import { spawn, type ChildProcess } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { builtPath } from "../../base/outputs";
import { sha256 } from "../../base/platform/sha256";
import { matchesShownOutput, parseShellBlocks } from "../../dev/docs/shell-block";
import { readGradesFile } from "../../grade/folder/grades-file";
import { newSalt } from "../../grade/salt";
import { clearLogs, enrollClass, LATE, pagesOf, writesTo } from "../../lms/canvas/class.fixture";
import { CanvasStandIn, type Student } from "../../lms/canvas/stand-in.fixture";
import { failing, NO_INTERFERENCE } from "../../lms/server.fixture";
import { scratchFolders, TOKEN } from "../../lms/session.fixture";
import { badSubmission } from "../../run/bad-submissions.fixture";
import { runNode } from "../command.fixture";

const STUDENTS = 20;
const KILLS = 2;
/** The commands run from the checkout, which must not get a salt of its own. */
const RAFTLAB_SALT = newSalt();
const CLI = join(kitRoot(), builtPath("cli.js"));

const page = readFileSync(join(kitRoot(), "docs/instructors/start.md"), "utf8");
const [signIn, download, grade, upload] = parseShellBlocks(page).filter(({ notRun }) =>
  notRun?.includes("lms.slow.test.ts"),
);
const course = scratchFolders()();
const canvas = new CanvasStandIn(TOKEN);
let printed = "";
let draws = 0;
let running: ChildProcess;

const random = (): number => parseInt(sha256([String(draws++)]).slice(0, 8), 16) / 2 ** 32;

/** Runs a script in the course, with `input` as what the instructor types. For speed, one test stands in for Lab 2A. */
function run(commands: readonly string[], input = "", env = {}): Promise<{ stdout: string; code: number | null }> {
  const script = commands
    .join("\n")
    .replace("URL", canvas.url)
    .replace(
      "grade class",
      "grade class --labs 2a/re-election --seeds 1 --sandbox none --timelines none --late-penalty 10",
    )
    .replaceAll("npx raftlab", `node '${CLI}'`);
  running = spawn("bash", ["-ec", script], {
    cwd: course,
    env: { ...process.env, NO_COLOR: "1", RAFTLAB_SALT, ...env },
  });
  let stdout = "";
  running.stdout!.on("data", (text: Buffer) => (stdout += text.toString()));
  running.stderr!.on("data", (text: Buffer) => (printed += text.toString()));
  running.stdin!.end(input);
  return new Promise((resolve) =>
    running.on("close", (code) => {
      printed += stdout;
      resolve({ stdout, code });
    }),
  );
}

const withToken: typeof run = (commands, input) => run(commands, input, { RAFTLAB_ACCESS_TOKEN: TOKEN });

/** The program earns nothing, so each submission gets its own total, out of 5, from an adjustment. */
function totalOf({ id, group, submittedAt }: Student): number | undefined {
  return submittedAt === undefined ? undefined : ((group ?? id) % 20) / 4;
}

beforeAll(async () => {
  mkdirSync(course);
  const program = readFileSync(join(badSubmission("throw-in-timer"), "raft.ts"), "utf8");
  // Canvas adds a number to the name of a file that a student uploads again.
  enrollClass(await canvas.start(), STUDENTS, ({ id }) => ({ [id % 2 === 0 ? "raft.ts" : "raft-1.ts"]: program }));
});
afterAll(() => canvas.stop());

test("the grader needs no roster, deadline or match, and no network", async () => {
  const fetched = await run([...signIn.commands, ...download.commands], `${TOKEN}\n`);
  expect(fetched).toMatchObject({ code: 0 });
  clearLogs(canvas);
  const graded = await withToken(grade.commands);
  expect(graded).toMatchObject({ code: 0 });
  expect(matchesShownOutput(grade.output!, graded.stdout) || graded.stdout).toBe(true);
  expect(canvas.site.log).toEqual([]);
  const { grades } = readGradesFile(join(course, "grades"));
  const late = grades.filter(({ lateness }) => lateness?.percent === 10).map(({ submission }) => submission);
  expect(late.sort()).toEqual(
    canvas.students
      .filter((_, i) => i % 10 === 3)
      .map(({ login }) => login)
      .sort(),
  );
  expect(grades.filter(({ students }) => students?.length === 3)).toHaveLength(STUDENTS / 10);
  expect(new Set(grades.map(({ submissionHash }) => submissionHash)).size).toBe(1);
});

test("nothing is written without a yes", async () => {
  for (const answer of ["", "no\n"]) expect(await withToken(upload.commands, answer)).toMatchObject({ code: 2 });
  expect(writesTo(canvas)).toEqual([]);
});

test(`after ${KILLS} kills, and with a tenth of the requests failing, each student has her grade and one page`, async () => {
  const rows = readGradesFile(join(course, "grades")).grades.map(({ submission, students }) => {
    const author = canvas.students.find(({ login }) => login === students![0].login)!;
    return `submissions/${submission},${totalOf(author)},Checked`;
  });
  writeFileSync(join(course, "grades/adjustments.csv"), ["student,total,reason", ...rows].join("\n"));
  expect(await run(["npx raftlab grade --out grades"])).toMatchObject({ code: 0 });
  const fail = failing(0.1, random);
  let writesLeft = Infinity;
  canvas.site.interfere = canvas.store.interfere = (asked, handle) => {
    if (asked.method !== "GET" && writesLeft-- === 0) running.kill("SIGKILL");
    return fail(asked, handle);
  };
  for (let i = 0; i < KILLS; i++) {
    writesLeft = Math.floor((random() * 2 * STUDENTS) / KILLS);
    expect(await withToken(["exec npx raftlab upload grades --yes"])).toMatchObject({ code: null });
  }
  writesLeft = Infinity;
  expect(await withToken(upload.commands, "yes\n")).toMatchObject({ code: 0 });
  canvas.site.interfere = canvas.store.interfere = NO_INTERFERENCE;
  const { students } = canvas;
  expect(students.map((each) => canvas.scoreOf(each))).toEqual(
    students.map((each) => each.submittedAt && totalOf(each)! * 4),
  );
  const namesOn = (html: string): string[] =>
    /<h1>.*<\/h1>/
      .exec(html)![0]
      .match(/Student \d+/g)!
      .sort();
  const teamOf = (one: Student): Student[] =>
    students.filter((each) => each === one || (one.group && each.group === one.group));
  expect(students.map((each) => pagesOf(each).map(namesOn))).toEqual(
    students.map((each) =>
      each.submittedAt
        ? [
            teamOf(each)
              .map(({ name }) => name)
              .sort(),
          ]
        : [],
    ),
  );
});

test("after one resubmission, the three commands send one grade", async () => {
  const student = canvas.students[6];
  canvas.submit(student, { "raft.ts": `${student.files[0].bytes.toString()}\n// again\n` }, LATE);
  clearLogs(canvas);
  const waiting = await withToken(upload.commands);
  expect([waiting.code, writesTo(canvas)]).toEqual([2, []]);
  // Her total was given for her old files, so it waits until its row changes.
  const table = join(course, "grades/adjustments.csv");
  writeFileSync(table, readFileSync(table, "utf8").replace(new RegExp(`/${student.login},.*`), "$& again"));
  await withToken([download.commands.at(-1)!, grade.commands.at(-1)!]);
  const { stdout, code } = await withToken(upload.commands, "yes\n");
  expect([code, matchesShownOutput(upload.output!, stdout) || stdout]).toEqual([0, true]);
  expect(canvas.students.filter(({ comments }) => comments.length > 1)).toEqual([student]);
});

test("a lower grade takes a second yes, or --replace", async () => {
  const student = canvas.students[6];
  const table = join(course, "grades/adjustments.csv");
  const tryTotal = async (total: number, ...tries: [options: string, input: string][]): Promise<unknown[]> => {
    const row = new RegExp(`/${student.login},.*`);
    writeFileSync(table, readFileSync(table, "utf8").replace(row, `/${student.login},${total},Corrected`));
    await run(["npx raftlab grade --out grades"]);
    const results = [];
    for (const [options, input] of tries)
      results.push((await withToken([`npx raftlab upload grades ${options}`], input)).code, student.entered);
    return results;
  };
  expect(await tryTotal(1, ["--yes", "yes\n"], ["", "yes\n"], ["", "yes\nyes\n"])).toEqual([2, 7, 2, 7, 0, 4]);
  expect(await tryTotal(0.5, [`--yes --replace ${student.login}`, ""])).toEqual([0, 2]);
});

test("a regrade follows the platform's deadlines, even beside the instructor's own roster", async () => {
  const lateIn = (): string[] =>
    readGradesFile(join(course, "grades")).grades.flatMap((each) =>
      (each.lateness ?? each.otherAttempt) ? [each.submission] : [],
    );
  const names = canvas.students.map(({ name, login }) => `${name},${login}`);
  writeFileSync(join(course, "roster.csv"), ["name,login", ...names].join("\n"));
  canvas.assignment.due_at = "2026-12-08T05:30:00Z";
  canvas.overrides[0].students!.push(canvas.students[3].id);
  await withToken([download.commands.at(-1)!, `${grade.commands.at(-1)!} --roster roster.csv`]);
  expect(lateIn().filter((name) => /^s\d$/.test(name))).toEqual(["s7"]);
  canvas.assignment.due_at = "2026-12-08T06:00:00Z";
  await withToken([download.commands.at(-1)!, grade.commands.at(-1)!]);
  expect(lateIn()).toEqual([]);
});

test("the token is in no file, no message and no request to the second server", () => {
  const files = readdirSync(course, { recursive: true, withFileTypes: true }).filter((each) => each.isFile());
  const texts = [
    printed,
    ...files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), "utf8")),
    ...canvas.store.log.map(({ url, headers, body }) => url.href + JSON.stringify(headers) + body.toString()),
  ];
  expect([files.length, canvas.store.log.length]).not.toContain(0);
  expect(texts.filter((text) => text.includes(TOKEN.slice(2)))).toEqual([]);
});

test("no other command has the token in its environment", async () => {
  const script = `process.argv = ["node", "raftlab", "list", "2a"];
    process.on("exit", () => console.error("token:", process.env.RAFTLAB_ACCESS_TOKEN));
    require(${JSON.stringify(CLI)}).main();`;
  const { stderr } = await runNode(["-e", script], { env: { RAFTLAB_ACCESS_TOKEN: TOKEN } });
  expect(stderr).toContain("token: undefined");
});
