/** From a platform's download to the upload of grades and pages. */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { strFromU8, strToU8, unzipSync, zipSync } from "fflate";
import { gradeClass } from "../commands/grade-class";
import { join } from "node:path";
import { unpackZip } from "../../submission/unpack-zip";

import { filesIn, folderWith } from "../folder/files.fixture";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { ADJUSTMENTS, ANN, BOOK, BOTH, courseWith, gradescopeExport, LATE, RAFT, TEAM, TIMES } from "./course.fixture";
import { BETTER, cellsIn, expectCase, type ClassCase, WORSE } from "./stories.fixture";

const zipOf = (files: Record<string, string>): Uint8Array =>
  zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)])));

const under = (top: string, files: Record<string, string>): Record<string, string> =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [top + path.replace(/^class\//, ""), text]));

const ANNS = "class/Ann A_7_assignsubmission_file";
const MOODLE = { [`${ANNS}/raft.ts`]: RAFT, "class/Bob B_8_assignsubmission_file/raft.ts": `${RAFT};` };
const SENT = "Submitted for grading";

/** Bob is on time. The deadline is at the end of day 7. */
const worksheet = (status: string, day: number) => ({
  "book.csv": `Identifier,Full name,Email address,Status,Grade,Last modified (submission)
Participant 7,Ann A,ann@example.edu,"${status}",,2026-12-0${day} 10:00
Participant 8,Bob B,bob@example.edu,${SENT},,2026-12-06 10:00\n`,
});

describe.each<[string, Record<string, string>, string]>([
  ["Moodle", MOODLE, "ann 1.5, bob 1.5"],
  ["Canvas", { "aann_1_901_raft.ts": RAFT, "bbob_2_902_raft.ts": RAFT }, "ann 1.5, bob 1.5"],
  ["Gradescope", { ...gradescopeExport(["Ann A", "", "ann"]), "submission_901/raft.ts": RAFT }, "ann 1.5"],
  ["Classroom 50", { "ds-raft-ann/starter/raft.ts": RAFT, "scores.csv": "" }, "ann 1.5"],
  ["an instructor", BOTH, "ann 1.5, bob 1.5"],
])("a download from %s", (_, files, cells) => {
  test.each([
    ["", "lab 2/"],
    ["class/all.zip", ""],
    ["class/unpacked.zip", ""],
    ["class/unpacked.zip", "assignment_77_export/"],
    ["class/all.zip", "assignment_77_export/"],
    ["class.zip", ""],
    ["class.zip", "assignment_77_export/"],
  ])("is graded in the zip %j, with the top folder %j", async (zip, top) => {
    const { at, imported } = courseWith(
      /^$|unpacked/.test(zip) ? under(`class/${top}`, files) : { "class/.DS_Store": "" },
    );
    if (zip !== "") writeFileSync(at(zip), zipOf({ ...under(top, files), "__MACOSX/._x": "" }));
    const options = { out: at("out"), gradebook: at("book.csv"), labs: ["2a/lone-server"], seeds: 2, env: {} };
    const machine = { jobs: 1, timeoutMs: 600_000, timelines: "none", confined: { confinement: UNCONFINED } } as const;
    const { exitCode } = await gradeClass(at(zip === "class.zip" ? zip : "class"), { ...options, ...machine });
    expect([exitCode, cellsIn(imported())]).toEqual([0, cells]);
  });
});

test("a zip can't write outside its folder", () => {
  const root = folderWith();
  writeFileSync(join(root, "a.zip"), zipOf({ "../outside": "", "ann/raft.ts": RAFT, "ann/node_modules/x": "" }));
  unpackZip(join(root, "a.zip"), join(root, "class"));
  expect(Object.keys(filesIn(root))).toEqual(["a.zip", "class/ann/raft.ts"]);
});

test("a class of one student is no top folder", async () => {
  const { grade, imported } = courseWith({ "class/ann/distributed/raft.ts": RAFT });
  await grade();
  expect(cellsIn(imported())).toBe("ann 1.5");
});

describe("Classroom 50's scores", () => {
  const WEB = "name,first_name,last_name,usernames,score,max_score,submissions,submitted_at,late,commit,review,release";
  const CLI =
    "username,first_name,last_name,email,section,score,max_score,datetime,submission_tag,submitted_by,review_url,late,override";
  const EARLY = "2026-12-06T10:00:00Z";
  const LATER = "2026-12-09T10:00:00.000Z";
  const link = (repository: string): string => `https://github.com/school/${repository}/commit/abc`;
  const attempt = (login: string, time: string, by: string, url = ""): string =>
    `${login},,,,,3,3,${time},submit/${time},${by},${url},${String(time === LATER)},`;
  const GROUP = link("ds-raft-group-1");

  test.each([
    [
      "ann bob",
      [WEB, `Ann A,Ann,A,ann,3,3,1,${EARLY},no,,,`, `Bob B,Bob,B,bob,3,3,1,${LATER},yes,,,`],
      "ann 1.5, bob 1.2",
    ],
    ["group-1", [WEB, `Ann A,Ann,A,"ann, bob",3,3,1,${LATER},yes,${GROUP},,`], "ann 1.2, bob 1.2"],
    ["bob", [WEB, `Ann A,Ann,A,"ann, bob",3,3,1,${LATER},yes,,,`], "ann 1.2, bob 1.2"],
    ["ann", [CLI, attempt("ann", LATER, "ann"), attempt("ann", EARLY, "ann"), "bob,,,,,,,,,,,,"], "ann 1.2"],
    ["ann", [CLI, attempt("Ann", EARLY, "ann"), attempt("ann", LATER, "ann")], "ann 1.2"],
    ["ann bob", [CLI, attempt("ann", EARLY, "ann"), attempt("bob", EARLY, "bob")], "ann 1.5, bob 1.5"],
    ["group-1", [CLI, attempt("ann", LATER, "bob", GROUP), attempt("bob", LATER, "bob", GROUP)], "ann 1.2, bob 1.2"],
    ["ann", [CLI, attempt("ann", LATER, "bob"), attempt("bob", LATER, "bob")], "ann 1.2, bob 1.2"],
    ["ann", [`${CLI},extension`, `${attempt("ann", LATER, "ann")},1`], "ann 1.35"],
    ["ann", ["username,role", "ann,student", "bob,hta"], "ann 1.5"],
  ])("give the repositories of %s their times and teams (%#)", async (owners, rows, cells) => {
    const files = owners.split(" ").map((owner) => [`class/ds-raft-${owner}/raft.ts`, `${RAFT} // ${owner}`] as const);
    const { grade, imported, said, lateRule } = courseWith({
      ...Object.fromEntries(files),
      "roster.csv": rows.join("\n"),
    });
    expect([(await grade(lateRule())).exitCode, cellsIn(imported())]).toEqual([0, cells]);
    expect(said().includes('Left out as staff: "bob"')).toBe(rows.includes("bob,hta"));
  });
});

describe("one student's problem withholds only her grade", () => {
  test.each([
    ["roster.csv", "login,submitted\nann,soon\nbob,2026-12-06 10:00", "cell B2"],
    ["roster.csv", "login,submitted\nann,2026-12-06 10:00 CST\nbob,2026-12-06 10:00", "cell B2"],
    ["roster.csv", "login,extension\nann,a few days\nbob,", "cell B2"],
    ["roster.csv", "login,team\nann,#N/A\nbob,", "spreadsheet error"],
    ["roster.csv", "login,extension\nann,1\nann,2\nbob,", "rows 2 and 3"],
    ["roster.csv", "login,name,team\nann,Ann A, Jr.,\nbob,Bob B,", "more cells"],
    ["roster.csv", "login,id\nann,#N/A\nbob,2", "spreadsheet error"],
    ["book.csv", "login,Grade,submitted\nann,,soon\nbob,,2026-12-06 10:00", "cell C2"],
    ["out/adjustments.csv", `${ADJUSTMENTS}ann,minus one,Style`, "cell B2"],
    ["out/adjustments.csv", `${ADJUSTMENTS}ann,-1,`, "enter the reason"],
    ["out/adjustments.csv", `${ADJUSTMENTS}ann,-1,Style, and names`, "more cells"],
    ["out/adjustments.csv", "login,task,add,reason\nann,Lab 2B,1,x", "not a graded lab part"],
  ])("%s: %j", async (file, text, words) => {
    const { at, grade, write, imported, said, lateRule } = courseWith({ ...BOTH, [file]: text });
    expect([(await grade(lateRule())).exitCode, cellsIn(imported())]).toEqual([2, "bob 1.5"]);
    const written = filesIn(at("out"));
    for (const told of [said(), written["grades.csv"], written["report.html"]]) expect(told).toContain(words);
    expect(written["students/ann/index.html"]).not.toContain(words);
    write({ [file]: file.startsWith("out") ? ADJUSTMENTS : "login,Grade\nann,\nbob," });
    expect([(await grade(lateRule())).exitCode, cellsIn(imported())]).toEqual([0, "ann 1.5, bob 1.5"]);
  });

  test("but a problem of most rows is the table's", async () => {
    const roster = "login,submitted\nann,12/9/2026 10:00\nbob,12/8/2026 10:00\ncyd,12/7/2026 10:00\ndov,";
    await expect(courseWith({ ...BOTH, "roster.csv": roster }).grade(LATE)).rejects.toThrow("--date-order");
  });

  test.each<ClassCase>([
    [
      "a lost submission",
      [BOTH, { gone: "class/ann" }],
      ["exit 2: bob 1.5", "Ann A (ann)  1.5 → none  the graded submission is missing"],
    ],
    [
      "a teammate whose team can't be read",
      [{ ...ANN, "roster.csv": "login,team\nann,owls\nbob,#N/A" }],
      ["exit 2: ann 1.5", "Bob B (bob)  none  no submission"],
    ],
    [
      "a lost submission with a bonus",
      [{ ...BOTH, "out/adjustments.csv": `${ADJUSTMENTS}ann,1,Bonus` }, { gone: "class/ann" }, { command: "adjust" }],
      ["exit 2: bob 1.5"],
    ],
    [
      "a bad row doesn't erase points by hand",
      [
        { ...ANN, "out/adjustments.csv": `${ADJUSTMENTS}bob,1,Oral` },
        { "out/adjustments.csv": `${ADJUSTMENTS}bob,one,Oral`, command: "adjust" },
      ],
      [
        "exit 2: ann 1.5",
        "Bob B (bob)  1 → none  a row in a table can't be used; note: gradebook: the cell keeps its 1 point",
      ],
    ],
  ])("%s", expectCase);
});

describe("Moodle's status", () => {
  test.each([
    [SENT, 9, "counts as 2 days late, but the platform shows it as on time"],
    [`${SENT} - 10 hours late`, 9, "counts as 2 days late, but the platform shows it as 1 day late"],
    [`${SENT} - 2 days 3 hours late`, 6, "counts as on time, but the platform shows it as 3 days late"],
    ["Zur Bewertung abgegeben - 2 Tage zu spät", 6, "counts as on time, but the platform flags it as late"],
    ["Zur Bewertung abgegeben", 9, "counts as 2 days late, but the platform shows it as on time"],
    [`${SENT} - 1 day 10 hours late - Graded`, 9, undefined],
    ["Zur Bewertung abgegeben - 1 Tag zu spät", 9, undefined],
  ])("%j on day %d gets the note %j", async (status, day, note) => {
    const { grade, listed } = courseWith({ ...MOODLE, ...worksheet(status, day) });
    await grade(LATE);
    expect(/note: (.*)/.exec(listed().join("\n"))?.[1]).toBe(note);
  });

  const first = { ...MOODLE, ...worksheet(`${SENT} - 10 hours late`, 8) };
  const reopened = worksheet("Reopened - 1 day 10 hours late", 9);
  const unchanged = ["exit 0: Ann A 1.35, Bob B 1.5"];

  test.each<ClassCase>([
    ["a reopened attempt keeps the last time", [first, reopened, {}], unchanged],
    ["and the last files, if the download lacks them", [first, { ...reopened, gone: ANNS }, {}], unchanged],
    [
      "work that is reopened after the deadline has no time in a first grading",
      [{ ...MOODLE, ...reopened }],
      ["exit 2: Bob B 1.5", "Ann A (ann@example.edu)  none  flagged as late, without a time"],
    ],
    [
      "a submission that was open stays open",
      [
        { ...first, [`${ANNS}/raft.ts`]: RAFT.padEnd(5_000_000) },
        { ...reopened, gone: ANNS },
      ],
      ["exit 2: Bob B 1.5"],
    ],
    [
      "a new extension is shown without the class folder",
      [first, { ...worksheet(`${SENT} - Extension granted until: 2026-12-10 23:59`, 8), command: "adjust" }],
      [
        ...unchanged,
        "Ann A (ann@example.edu)  1.35 → 1.35  note: counts as 1 day late, but the platform shows it as on time",
      ],
    ],
    [
      "an extension that only the roster has is shown",
      [{ ...first, "roster.csv": "email,extension\nann@example.edu,1\nbob@example.edu," }],
      [
        "exit 0: Ann A 1.5, Bob B 1.5",
        "Ann A (ann@example.edu)  1.5  extension: until 2026-12-08 23:59; note: counts as on time, but the platform shows it as 1 day late",
      ],
    ],
  ])("%s", expectCase);

  test("a comparison keeps the files of a reopened attempt too", async () => {
    const { at, grade, write } = courseWith(first);
    await grade(LATE);
    rmSync(at(ANNS), { recursive: true });
    write(reopened);
    expect((await grade({ out: at("new"), compare: at("out") })).exitCode).toBe(0);
    expect(cellsIn(filesIn(at("new"))["gradebook.csv"])).toBe("Ann A 1.35, Bob B 1.5");
  });
});

test("Gradescope's table of grades is compared too", async () => {
  const roster = "Email,Status,Submission Time,Lateness (H:M:S)\nann,Graded,2026-12-09 10:00:00 +0000,00:00:00";
  const { grade, listed } = courseWith({ ...ANN, "roster.csv": roster });
  await grade(LATE);
  expect(listed().join()).toContain("counts as 2 days late, but the platform shows it as on time");
});

describe("the zip of pages", () => {
  /**
   * Returns the participant who gets a file, by the rule of `is_valid_filename_for_import` in Moodle's
   * mod/assign/feedback/file/importziplib.php. It skips hidden files, and splits each part of the path at underscores.
   * The second piece is the participant, and the next two name a plugin. Versions before 4.1 need a fifth piece.
   */
  function receiverOf(path: string): string | undefined {
    const parts = path.split("/");
    if (/^[.~]/.test(parts.at(-1)!)) return undefined;
    const fits = ([, id, type, plugin, rest]: string[]): boolean =>
      /^\d+$/.test(id) && /^assign(submission|feedback)$/.test(type) && plugin === "file" && rest !== undefined;
    return parts.map((part) => part.split("_")).find(fits)?.[1];
  }

  const receivedIn = (zip: string): [string | undefined, string][] =>
    Object.entries(unzipSync(readFileSync(zip))).map(([path, bytes]) => [receiverOf(path), strFromU8(bytes)]);

  test("gives each participant her own page, whatever her name", async () => {
    const book = worksheet(SENT, 6)["book.csv"].replace("Ann A", "Ann_8_A/é");
    const { at, grade, adjust, write } = courseWith({ ...BOTH, "book.csv": book });
    await grade();
    for (const rows of ["", "bob,1,A private reason"]) {
      write({ "out/adjustments.csv": ADJUSTMENTS + rows });
      adjust();
      const pages = filesIn(at("out/students"));
      expect(receivedIn(at("out/moodle-feedback.zip"))).toEqual([
        ["7", pages["ann/index.html"]],
        ["8", pages["bob/index.html"]],
      ]);
    }
    const backups = readdirSync(at("out/earlier"));
    adjust();
    expect(readdirSync(at("out/earlier"))).toEqual(backups);
  });

  test("gives a team's page to its group's number, and not to its members' numbers", async () => {
    const book =
      "Identifier,Full name,Status,Group,Grade\nParticipant 7,Ann A,,Owls,\nParticipant 8,Bob B,,Owls,\nParticipant 9,Cyd C,,Bats,";
    const { at, grade } = courseWith({ "class/Owls_9_assignsubmission_file/raft.ts": RAFT, "book.csv": book });
    await grade();
    expect(receivedIn(at("out/moodle-feedback.zip")).map(([id]) => id)).toEqual(["9"]);
  });

  test("takes the numbers from the download if there is no worksheet, and is for Moodle alone", async () => {
    const [moodle, other] = [MOODLE, BOTH].map(courseWith);
    for (const { grade } of [moodle, other]) await grade();
    expect(receivedIn(moodle.at("out/moodle-feedback.zip")).map(([id]) => id)).toEqual(["7", "8"]);
    expect(existsSync(other.at("out/moodle-feedback.zip"))).toBe(false);
  });
});

test("a student's page names the file that she must correct", async () => {
  const { at, grade } = courseWith({ "class/ann/lab2a.ts": RAFT, "class/bob/raft.ts": RAFT.padEnd(5_000_000) });
  expect((await grade()).exitCode).toBe(2);
  const written = filesIn(at("out"));
  expect(written["students/ann/index.html"]).toMatch(/lab2a\.ts.*submit again/s);
  expect(written["students/bob/index.html"]).toMatch(/raft\.ts.*larger than.*submit again/s);
  expect(written["ledger.csv"]).not.toContain("folder");
});

test.each(["ann", "Ann A_901"])("the row for %s stays hers when a partner joins", async (word) => {
  const alone = { ...gradescopeExport(["Ann A", "", "ann"]), "class/submission_901/raft.ts": RAFT };
  const { grade, write, imported } = courseWith({ ...alone, "out/adjustments.csv": `${ADJUSTMENTS}${word},-1,Style` });
  await grade();
  write(gradescopeExport(["Ann A", "", "ann"], ["Bob B", "", "bob"]));
  for (let i = 0; i < 2; i++) expect([(await grade()).exitCode, cellsIn(imported())]).toEqual([0, "ann 0.5, bob 1.5"]);
});

test("the row of a student who joins another submission doesn't pass to it", async () => {
  const [both, ann, bob] = [[0, 1], [0], [1]].map(
    (who) =>
      gradescopeExport(...who.map((i): [string, string, string] => (i ? ["Bob B", "", "bob"] : ["Ann A", "", "ann"])))[
        "class/submission_metadata.yml"
      ],
  );
  const { at, grade, write, imported } = courseWith({
    "class/submission_901/raft.ts": RAFT,
    "class/submission_902/raft.ts": `${RAFT};`,
    "class/submission_metadata.yml": ann + bob.replace("901", "902"),
    "out/adjustments.csv": "student,total,reason\nbob,0,Copied",
  });
  await grade();
  rmSync(at("class/submission_902"), { recursive: true });
  write({ "class/submission_metadata.yml": both });
  for (let i = 0; i < 2; i++) expect([(await grade()).exitCode, cellsIn(imported())]).toEqual([2, "ann 1.5"]);
  const pages = Object.values(filesIn(at("out/students")));
  expect(pages.filter((page) => page.includes("Ann A")).map((page) => page.includes("Copied"))).toEqual([false]);
  write({ "out/adjustments.csv": ADJUSTMENTS });
  expect([(await grade()).exitCode, cellsIn(imported())]).toEqual([0, "ann 1.5, bob 1.5"]);
});

test("equal rows of teammates count once for each", async () => {
  const { grade, imported } = courseWith({
    ...ANN,
    ...TEAM,
    "out/adjustments.csv": `${ADJUSTMENTS}Ann A,-1,Style\nbob,-1,Style`,
  });
  expect([(await grade()).exitCode, cellsIn(imported())]).toEqual([0, "ann 0.5, bob 0.5"]);
});

test("a 0 without a reason waives no penalty", async () => {
  const files = { "class/aann_LATE_1_901_raft.ts": RAFT, "out/adjustments.csv": `${ADJUSTMENTS}ann,0,\nbob,0,` };
  const { grade, imported } = courseWith(files);
  expect([(await grade(LATE)).exitCode, cellsIn(imported())]).toEqual([2, "no cells"]);
});

test("a regrade prints its news, new totals first, and the report keeps them", async () => {
  const { at, grade, adjust, write, said, listed } = courseWith({
    "class/ann/raft.ts": BETTER,
    "class/bob/raft.ts": WORSE,
    "class/notes.pdf": "",
    "roster.csv": TIMES,
    "book.csv": BOOK.replace("ann,", "ann,1"),
  });
  await grade({ ...LATE, seeds: 5 });
  expect(said()).toContain("notes.pdf");
  write({ "class/bob/raft.ts": BETTER, "out/adjustments.csv": `${ADJUSTMENTS}ann,0,Fine` });
  await grade({ seeds: 5 });
  expect(listed().map((line) => line.slice(0, 3))).toEqual(["Bob", "Ann"]);
  expect(said()).not.toMatch(/notes\.pdf|Roster|Gradebook/);
  const [news] = said().split("\nTo publish the grades");
  expect(news.split("\n").length - listed().length - 1).toBeLessThanOrEqual(10);
  for (const command of [() => grade({ seeds: 5 }), adjust]) {
    await command();
    expect(said()).toMatch(command === adjust ? /No grade changes/ : /No total changes.*replaces the platform's 1/s);
    const report = filesIn(at("out"))["report.html"];
    expect(report).toMatch(/<section id="changes"[^]*?\d+ \w+ 20\d\d[^]*?new files/);
    expect(report).toContain("notes.pdf");
  }
});
