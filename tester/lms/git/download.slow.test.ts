/**
 * Plays terms on real repositories, with a clock that the test sets. Nothing runs: a submission earns the share of 3
 * points that its comment names. The work is due on 7 December at 23:59, and each late day costs 10 %.
 */
import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import * as fc from "fast-check";
import { jplagExport } from "../../cli/instructor/jplag-export";
import type { GradeOptions } from "../../grade/class/resolve-options";
import { filesIn } from "../../grade/folder/files.fixture";
import { readGradesFile } from "../../grade/folder/grades-file";
import { hasTotal } from "../../grade/result";
import { sheetOf } from "../../grade/sheet";
import { courseWith, LATE, RAFT } from "../../grade/students/course.fixture";
import { Refusal } from "../connection";
import { downloadRepositories } from "./download";
import { Remote } from "./remote";

const BRANCH = "submit/2a";
const earning = (share: number): string => `${RAFT} // earns ${share}`;

let course: ReturnType<typeof courseWith>;
beforeEach(() => void (course = courseWith({})));
afterEach(() => jest.restoreAllMocks());

function git(login: string, ...args: string[]): string {
  const author = ["-c", "user.name=A", "-c", "user.email=a@example.invalid"];
  const env = { ...process.env, GIT_AUTHOR_DATE: "2001-01-01T00:00Z", GIT_COMMITTER_DATE: "2001-01-01T00:00Z" };
  return String(execFileSync("git", ["-C", course.at(login), ...author, ...args], { env, stdio: "pipe" })).trim();
}

/** Returns the commit. Its date is forged. */
function push(login: string, share: number, files: Record<string, string> = {}): string {
  const own = Object.entries({ "starter/raft.ts": earning(share), ...files });
  course.write(Object.fromEntries(own.map(([name, text]) => [`${login}/${name}`, text])));
  git(login, "init", "-q", "-b", BRANCH);
  git(login, "add", "-A");
  git(login, "commit", "-qm", "work");
  return git(login, "rev-parse", "HEAD");
}

/** @param rows a login, a repository's folder, a team, an extension and a time */
function enroll(...rows: string[]): void {
  const lines = rows.map((row) => row.replace(/(?<=^\w+,)\w+/, (name) => course.at(name)));
  course.write({ "class.csv": ["login,repository,team,extension,submitted", ...lines].join("\n") });
}

/** @param time in December, as in `07 23:00`, or in milliseconds */
function fetchAt(time: string | number, signal = new AbortController().signal) {
  jest.spyOn(Date, "now").mockReturnValue(typeof time === "number" ? time : Date.parse(`2026-12-${time}Z`));
  const source = { roster: course.at("class.csv"), branch: BRANCH };
  return downloadRepositories(source, course.at("class"), () => undefined, signal);
}

/** Returns each student's total, or what withholds it. */
async function grade(options: Partial<GradeOptions> = {}): Promise<Record<string, unknown>> {
  await course.grade({ gradebook: undefined as never, seeds: 5, ...LATE, ...options });
  const totals = readGradesFile(course.at("out")).grades.flatMap((each) => {
    const total = hasTotal(each) ? sheetOf(each).earned : (each.doubts?.[0].source ?? "open");
    return each.students!.map(({ login }) => [login, total]);
  });
  return Object.fromEntries(totals) as Record<string, unknown>;
}

const written = (path: string): string => readFileSync(course.at(path), "utf8");

test("the better of two attempts counts, and everything names it", async () => {
  enroll("ann,ann,,,", "bob,bob,,,");
  push("bob", 0.2);
  const punctual = push("ann", 0.8);
  await fetchAt("07 12:00");
  await fetchAt("08 09:00");
  const late = push("ann", 0.4);
  push("bob", 1);
  await fetchAt("08 10:00");
  expect(await grade()).toEqual({ ann: 2.4, bob: 2.7 });
  expect(written("out/students/ann/index.html")).toMatch(
    new RegExp(`${late.slice(0, 7)}.*${punctual.slice(0, 7)}.*The earlier one counts.*1.08 of 3 points`),
  );
  expect(written("out/grades.csv")).toContain(punctual);
  expect(written("out/ledger.csv")).toMatch(/^\.earlier\/\S*ann\.\w+,graded,.*^ann,replaced,/ms);
  expect(filesIn(course.at("out/submissions"))).toEqual({ "ann/raft.ts": earning(0.8), "bob/raft.ts": earning(1) });
  await jplagExport(course.at("class"), course.at("jplag"), {});
  expect(written("jplag/submissions/ann/raft.ts")).toBe(earning(0.8));

  expect(await grade({ latePenalty: 0 })).toEqual({ ann: 1.2, bob: 3 });
  enroll("ann,ann,,,", "bob,bob,,1 day,");
  expect(await grade()).toEqual({ ann: 2.4, bob: 3 });
});

test("a push in an outage around the deadline waits for its time, which dates only that attempt", async () => {
  enroll("ann,ann,,,", "bob,bob,,,");
  push("ann", 1);
  push("bob", 0.2);
  await fetchAt("07 20:00");
  push("ann", 0.4);
  push("bob", 0.8);
  await fetchAt("08 02:00");
  expect(await grade()).toEqual({ ann: "gap", bob: "gap" });
  enroll("ann,ann,,,2026-12-08 01:00", "bob,bob,,,2026-12-07 22:00");
  expect(await grade()).toEqual({ ann: 3, bob: 2.4 });
  await fetchAt("08 03:00");
  push("bob", 1);
  await fetchAt("08 04:00");
  expect(await grade()).toEqual({ ann: 3, bob: 2.7 });
});

test("work that the first fetch finds after the deadline waits, and --on-time lasts for its files", async () => {
  enroll("ann,ann,,,");
  push("ann", 1);
  await fetchAt("09 12:00");
  expect(await grade()).toEqual({ ann: "gap" });
  expect(await grade({ onTime: true })).toEqual({ ann: 3 });
  push("ann", 1, { "notes.txt": "Only the graded files have a time." });
  await fetchAt("09 13:00");
  expect(await grade()).toEqual({ ann: 3 });
});

test("attempts outlive their repository, whose failure holds only a student who could do better", async () => {
  enroll("ann,ann,,,", "bob,bob,,,", "cyd,cyd,,,", "dan,typo,,,");
  for (const [login, share] of Object.entries({ ann: 1, bob: 0.8, cyd: 0.4 })) push(login, share);
  await fetchAt("07 12:00");
  git("cyd", "branch", "-m", "main");
  for (const login of ["ann", "bob"]) rmSync(course.at(login), { recursive: true });
  await fetchAt("07 13:00");
  expect(await grade()).toEqual({ ann: 3, bob: "repository", cyd: 1.2, dan: "open" });
  enroll("ann,ann,,,", "bob,,,,", "cyd,cyd,,,", "dan,,,,");
  await fetchAt("07 14:00");
  expect(await grade()).toEqual({ ann: 3, bob: 2.4, cyd: 1.2 });
});

test("only teammates share a repository, and its time survives the roster's mistake", async () => {
  enroll("ann,owls,,,", "bob,owls,,,", "cyd,,,,");
  push("owls", 1);
  await fetchAt("07 12:00");
  expect(await grade()).toEqual({ ann: "open", bob: "open" });
  enroll("ann,owls,owls,,", "bob,owls,owls,,", "cyd,,owls,,");
  await fetchAt("09 12:00");
  expect(await grade()).toEqual({ ann: 3, bob: 3, cyd: 3 });
});

test("attempts stay with their address, and folders with their students", async () => {
  enroll("ann,bob,,,", "bob,ann,,,", "cyd,stranger,,,");
  for (const [login, share] of Object.entries({ ann: 1, bob: 0.8, cyd: 0.4, stranger: 1 })) push(login, share);
  await fetchAt("07 12:00");
  enroll("ann,ann,,,", "bob,bob,,,", "cyd,cyd,,,");
  await fetchAt("08 12:00");
  expect(await grade({ onTime: true })).toEqual({ ann: 3, bob: 2.4, cyd: 1.2 });
  expect(written("class/ann/starter/raft.ts")).toBe(earning(1));
});

test("an extension costs nothing, and a merge has the files that count", async () => {
  enroll("ann,ann,,2 days,", "bob,bob,,,");
  for (const login of ["ann", "bob"]) push(login, 0.8);
  await fetchAt("07 12:00");
  await fetchAt("08 09:00");
  for (const login of ["ann", "bob"]) push(login, 0.2);
  await fetchAt("10 10:00");
  enroll("ann,ann,,2 days,2026-12-08 12:00", "bob,bob,,,");
  const usual = { gradebook: undefined as never, seeds: 5, ...LATE };
  for (const number of [1, 2]) await course.grade({ ...usual, shard: { number, of: 2 }, out: course.at(`s${number}`) });
  course.merge("s1", "s2");
  expect(Object.values(filesIn(course.at("out/submissions")))).toEqual([earning(0.8), earning(0.8)]);
});

test("a download from before the deadline gives no grade after it, and a deleted folder returns", async () => {
  enroll("ann,ann,,,");
  push("ann", 0.4);
  await fetchAt("07 12:00");
  push("ann", 0.8);
  await fetchAt("07 14:00");
  await fetchAt("08 13:00", AbortSignal.abort());
  expect(await grade()).toEqual({ ann: "repository" });
  rmSync(course.at("class/ann"), { recursive: true });
  await fetchAt("09 14:00");
  expect(await grade()).toEqual({ ann: 2.4 });
});

describe("a hostile repository", () => {
  const treeOf = (entries: string): string =>
    String(execFileSync("git", ["-C", course.at("ann"), "mktree"], { input: entries })).trim();
  const pushTree = (entries: string): string =>
    git("ann", "update-ref", "HEAD", git("ann", "commit-tree", "-m", "work", treeOf(entries)));
  beforeEach(() => {
    enroll("ann,ann,,,");
    push("ann", 1, { ".gitattributes": "* export-ignore filter=lfs eol=crlf\n" });
  });

  test("gives its regular files as they are, and no link, submodule or .git", async () => {
    symlinkSync("/", course.at("ann/link"));
    const commit = push("ann", 0.4);
    const starter = git("ann", "rev-parse", "HEAD:starter");
    pushTree(`${git("ann", "ls-tree", "HEAD")}\n040000 tree ${starter}\t.GIT\n160000 commit ${commit}\tmodule\n`);
    await fetchAt("07 12:00");
    expect(readdirSync(course.at("class/ann")).sort()).toEqual([".gitattributes", "_.GIT", "starter"]);
    expect(written("class/ann/starter/raft.ts")).toBe(earning(0.4));
  });

  test("with a hundred thousand files in seven objects is refused", async () => {
    const tenOf = (tree: string): string => [..."abcdefghij"].map((name) => `040000 tree ${tree}\t${name}\n`).join("");
    let tree = git("ann", "rev-parse", "HEAD:starter");
    for (let depth = 1; depth < 5; depth++) tree = treeOf(tenOf(tree));
    pushTree(tenOf(tree));
    const { contents } = await fetchAt("07 12:00");
    expect(contents.git!.repositories[0].failure).toMatch(/more than 10000 files/);
  });

  test.each(["--upload-pack=touch RAN;", "ext::sh -c touch% RAN"])(
    "has an address that never runs: %s",
    async (cell) => {
      course.write({ "class.csv": `login,repository\nann,${cell.replace("RAN", course.at("ran"))}\n` });
      const { contents } = await fetchAt("07 12:00");
      expect([contents.git!.repositories[0].failure, existsSync(course.at("ran"))]).toEqual([
        expect.any(String),
        false,
      ]);
    },
  );
});

test("under random pushes, fetches and outages, nobody is charged a day too many or loses punctual work", async () => {
  const deadlineMs = Date.parse("2026-12-07T23:59:59.999Z");
  const MINUTE_MS = 60_000;
  /** Minutes from the deadline, mostly near the start of a late day. Pushes have odd ones, and fetches even ones. */
  const minutes = fc
    .tuple(fc.constantFrom(0, 0, 0, 1440, 2880), fc.integer({ min: -90, max: 90 }))
    .map(([day, offset]) => day + 2 * offset);
  const times = fc.uniqueArray(minutes, { minLength: 1, maxLength: 9 }).map((all) => all.sort((a, b) => a - b));
  const student = fc.record({
    pushes: times,
    fifths: fc.array(fc.nat(5), { minLength: 9 }),
    outages: fc.array(fc.nat(8)),
  });
  let charged = 0;
  await fc.assert(
    fc.asyncProperty(times, fc.array(student, { minLength: 8, maxLength: 8 }), async (fetches, students) => {
      course = courseWith({ "class.csv": `login,repository\n${students.map((_, i) => `s${i},${i}`).join("\n")}` });
      // A commit is the number of its push.
      const seen = students.map(() => new Set<number>());
      for (const [round, now] of fetches.entries()) {
        jest.spyOn(Remote.prototype, "findTip").mockImplementation(async function (this: Remote) {
          const { pushes, outages } = students[Number(this["address"])];
          if (outages.slice(0, 3).includes(round)) throw new Refusal("an outage");
          const last = pushes.findLastIndex((minute) => minute + 1 < now);
          return last < 0 ? undefined : String(last);
        });
        jest.spyOn(Remote.prototype, "fetchTip").mockImplementation(async function (this: Remote, commit) {
          const i = Number(this["address"]);
          seen[i].add(Number(commit));
          const text = `${earning(students[i].fifths[Number(commit)] / 5)} in push ${commit}`;
          return { commit, files: [{ name: "raft.ts", bytes: Buffer.from(text) }] };
        });
        await fetchAt(deadlineMs + now * MINUTE_MS);
      }
      await grade();
      for (const each of readGradesFile(course.at("out")).grades.filter(hasTotal)) {
        const i = Number(each.submission.slice(1));
        const { pushes, fifths } = students[i];
        const usedDays = Math.max(0, Math.ceil((pushes[Number(each.commit)] + 1) / 1440));
        expect(each.lateness?.days ?? 0).toBeLessThanOrEqual(usedDays);
        charged += each.lateness?.days ?? 0;
        const punctual = pushes.findLastIndex((minute) => minute + 1 < 0);
        if (seen[i].has(punctual)) expect(sheetOf(each).earned).toBeGreaterThanOrEqual(0.6 * fifths[punctual] - 0.001);
      }
    }),
    { numRuns: Number(process.env.RUNS ?? 20) },
  );
  expect(charged).toBeGreaterThan(0);
});
