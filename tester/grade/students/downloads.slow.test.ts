/** The present download and export count, even if they are out of date. The list of changes notes likely slips. */
import { rmSync } from "node:fs";
import { collectForLabs } from "../candidate/for-labs";
import { objectionToSoleUpload } from "../candidate/submission";
import {
  ADJUSTMENTS,
  ANN,
  BOOK,
  courseWith,
  earning,
  gradescopeExport,
  PAIR,
  RAFT,
  TIMES,
  WORKSHEET,
  worksheetWith,
} from "./course.fixture";
import { BETTER, cellsIn, expectCase, WORSE, type ClassCase } from "./stories.fixture";

const attempt = (files: string, day: number) => ({
  ...worksheetWith(day > 7 ? " - 1 day 10 hours late" : "", day),
  "class/Ann A/raft.ts": files,
});
const upload = (order: number, files: string) => ({ [`class/aann_1_${order}_raft.ts`]: files });
const worse = { "class/ann/raft.ts": WORSE };
const better = { "class/ann/raft.ts": BETTER };

describe("new files", () => {
  const seconds = { ...worse, "roster.csv": "login,submitted\nann,2026-12-06 10:00:33" };
  const alone = ["ann", "bob"].map((login, i) =>
    gradescopeExport(["", "", login])
      ["class/submission_metadata.yml"].replace("901", `80${i}`)
      .replace("12-09", "12-05"),
  );

  test.each<ClassCase>([
    [
      "with a new time get no note",
      [attempt(WORSE, 5), attempt(BETTER, 9)],
      ["exit 0: Ann A 1.92", "Ann A (Participant 7)  0.6 → 1.92  new files; time: now 2 days late"],
    ],
    [
      "with the old time are listed although the points stay",
      [{ ...ANN, "roster.csv": TIMES }, { "class/ann/raft.ts": `${RAFT};` }],
      ["exit 0: ann 1.2", "Ann A (ann)  1.2 → 1.2  new files; note: the same time as before"],
    ],
    ["get their note only once", [{ ...worse, "roster.csv": TIMES }, better, {}], ["exit 0: ann 1.92"]],
    [
      "have the old time although it has lost its seconds",
      [seconds, { ...better, "roster.csv": "login,submitted\nann,2026-12-06 10:00" }],
      ["exit 0: ann 2.4", "Ann A (ann)  0.6 → 2.4  new files; note: the same time as before"],
    ],
    [
      "have the old time although a match brings them",
      [
        { ...worse, "class/xyzzy/raft.ts": BETTER, "roster.csv": TIMES },
        { gone: "class/ann", match: ["xyzzy=ann"] },
      ],
      ["exit 0: ann 1.92", 'Ann A (ann)  0.48 → 1.92  new files in "xyzzy"; note: the same time as before'],
    ],
    [
      "count once they are no longer open",
      [{ ...worse, "roster.csv": TIMES }, { "class/ann/raft (1).ts": BETTER }, { gone: "class", ...better }],
      ["exit 0: ann 1.92", "Ann A (ann)  none → 1.92  new files; no longer open; note: the same time as before"],
    ],
    [
      "count once they are her only submission",
      [{ ...worse, "roster.csv": TIMES }, { "class/Ann A/raft.ts": BETTER }, { gone: "class/ann" }],
      ["exit 0: ann 1.92", 'Ann A (ann)  none → 1.92  submission: "Ann A"; 2 days late'],
    ],
    [
      "with an earlier time are an older attempt",
      [attempt(BETTER, 7), attempt(WORSE, 5)],
      ["exit 0: Ann A 0.6", "Ann A (Participant 7)  2.4 → 0.6  new files; note: an older attempt than before"],
    ],
    [
      "with an earlier number are an older attempt",
      [upload(90020, BETTER), { gone: "class", ...upload(90001, WORSE) }],
      ["exit 0: ann 0.6", "Ann A (ann)  2.4 → 0.6  new files; note: an older attempt than before"],
    ],
    [
      "in new shards are compared with the merged folder",
      [
        { ...attempt(BETTER, 7), command: "merge" },
        { ...attempt(WORSE, 5), command: "merge" },
      ],
      ["exit 0: Ann A 0.6", "Ann A (Participant 7)  2.4 → 0.6  new files; note: an older attempt than before"],
    ],
    [
      "from before a pair's are older attempts",
      [
        { ...PAIR, "class/submission_901/raft.ts": BETTER },
        {
          gone: "class",
          "class/submission_metadata.yml": alone.join(""),
          "class/submission_800/raft.ts": WORSE,
          "class/submission_801/raft.ts": WORSE,
        },
      ],
      [
        "exit 0: ann 0.6, bob 0.6",
        'Ann A (ann)  1.92 → 0.6  new files in "submission_800"; time: now on time; note: an older attempt than before',
        'Bob B (bob)  1.92 → 0.6  new files in "submission_801"; time: now on time; note: an older attempt than before',
      ],
    ],
    [
      "from a download replace a fix that came by email",
      [upload(90001, WORSE), { gone: "class", ...better }, { gone: "class", ...upload(90001, WORSE) }],
      ["exit 0: ann 0.6", 'Ann A (ann)  2.4 → 0.6  new files in "aann_1"'],
    ],
  ])("%s", expectCase);

  test("from a failed clone replace the old ones", async () => {
    const { at, grade, listed } = courseWith({ ...ANN, "class/ann/README.md": "" });
    await grade();
    rmSync(at("class/ann/raft.ts"));
    earning.share = 0;
    expect([(await grade()).exitCode, listed()]).toEqual([0, ["Ann A (ann)  1.5 → 0  new files"]]);
  });
});

describe("the same files", () => {
  test.each<ClassCase>([
    [
      "get a later time",
      [worksheetWith("", 5), worksheetWith(" - 1 day 10 hours late", 9)],
      ["exit 0: Ann A 1.2", "Ann A (Participant 7)  1.5 → 1.2  time: now 2 days late"],
    ],
    [
      "get an earlier time",
      [worksheetWith("", 9), worksheetWith("", 5)],
      ["exit 0: Ann A 1.5", "Ann A (Participant 7)  1.2 → 1.5  time: now on time"],
    ],
    ["aren't listed for another punctual time", [worksheetWith("", 5), worksheetWith("", 7)], ["exit 0: Ann A 1.5"]],
    [
      "are on time if the export loses their time",
      [worksheetWith("", 9), { "book.csv": `${WORKSHEET}\nParticipant 7,Ann A,No submission,,,-` }],
      ["exit 0: Ann A 1.5", "Ann A (Participant 7)  1.2 → 1.5  time: now unknown"],
    ],
    [
      "count although the table has another submission's number",
      [{ ...PAIR, "roster.csv": "login,Status,Submission ID\nann,Graded,901\nbob,Graded,905" }],
      ["exit 0: ann 1.2, bob 1.2", "Ann A (ann)  1.2  2 days late", "Bob B (bob)  1.2  2 days late"],
    ],
    [
      "count although a newer receipt lacks its file",
      [
        { "class/Raft_ann_attempt_2026-12-06-10-00-00_raft.ts": RAFT },
        { "class/Raft_ann_attempt_2026-12-07-10-00-00.txt": "Files:\r\n\tOriginal filename: raft.ts\r\n" },
      ],
      ["exit 0: ann 1.5"],
    ],
  ])("%s", expectCase);
});

describe("a student whom the download lacks", () => {
  const sheetWith = (status: string) => ({
    "class/Ann A/raft.ts": RAFT,
    "book.csv": `${WORKSHEET}\nParticipant 7,Ann A,,,,\nParticipant 8,Bob B,${status},,,`,
  });
  const submitted = sheetWith("Submitted for grading");

  test.each<ClassCase>([
    [
      "is listed with the worksheet's status",
      [submitted],
      [
        "exit 0: Ann A 1.5",
        'Ann A (Participant 7)  1.5  note: gets "Ann A" by a guess, because the name is the same',
        "Bob B (Participant 8)  none  no submission, although the platform has one",
      ],
    ],
    [
      "is listed with it beside a roster",
      [{ ...submitted, "roster.csv": "name\nAnn A\nBob B" }],
      [
        "exit 0: Ann A 1.5",
        'Ann A  1.5  note: gets "Ann A" by a guess, because the name is the same; note: gets the gradebook\'s row of Ann A (Participant 7) by a guess, because the name is the same',
        "Bob B  none  no submission, although the platform has one; note: gets the gradebook's row of Bob B (Participant 8) by a guess, because the name is the same",
      ],
    ],
    [
      "is listed again once she has that status",
      [sheetWith(""), submitted],
      ["exit 0: Ann A 1.5", "Bob B (Participant 8)  none  no submission, although the platform has one"],
    ],
    [
      "keeps a total that was made before she submitted",
      [{ ...sheetWith(""), "out/adjustments.csv": "student,total,reason\nBob B,0,Absent" }, submitted],
      [
        "exit 0: Ann A 1.5, Bob B 0",
        "Bob B (Participant 8)  0 → 0  note: the platform has a submission that the download lacks; note: gradebook: Moodle may skip a 0, so enter it by hand",
      ],
    ],
    [
      "gets no grade from a bonus",
      [submitted, { "out/adjustments.csv": `${ADJUSTMENTS}Bob B,1,Bonus` }],
      ["exit 0: Ann A 1.5"],
    ],
  ])("%s", expectCase);

  test("an older version's total for work that the download lacks still counts", async () => {
    const book = `${WORKSHEET}\nParticipant 7,Ann A,,,,\nParticipant 8,Bob B,`;
    const { grade, write, makeOlder } = courseWith({
      "class/Ann A/raft.ts": RAFT,
      "book.csv": `${book},,,`,
      "out/adjustments.csv": "student,total,reason\nBob B,2,By hand",
    });
    await grade();
    makeOlder();
    write({ "book.csv": `${book}Submitted for grading,,,` });
    expect([(await grade()).exitCode, (await grade()).exitCode]).toEqual([0, 0]);
  });
});

describe("with a column for each assignment,", () => {
  const header = "Username,Lab 2A [Total Pts: 3 Score] |1,Lab 2B [Total Pts: 3 Score] |2";
  const uploadTo = (title: string) => `class/${title}_ann_attempt_2026-12-06-21-12-05_raft.ts`;

  test("an attempt that the download lacks gives no grade", async () => {
    const { grade, imported, listed } = courseWith({
      [uploadTo("Lab 2A")]: RAFT,
      "book.csv": `${header}\nann,Needs Grading,\nbob,Needs Grading,\n`,
    });
    expect([(await grade()).exitCode, cellsIn(imported()), listed()]).toEqual([
      0,
      "ann 1.5",
      ["bob  none  no submission"],
    ]);
  });

  test.each(["Needs Grading", "Needs Grading(1.50)"])("a withdrawn grade is emptied from %s", async (cell) => {
    const { grade, imported } = courseWith({ ...ANN, "book.csv": `${header}\nann,${cell},\n` });
    await grade();
    await grade({ match: ["ann="] });
    expect(imported()).toMatch(/^ann,$/m);
  });

  test.each([[[uploadTo("Lab 2B")]], [["class/lab-2b-ann/raft.ts", "class/lab-2b-bob/raft.ts"]]])(
    "another assignment's download needs a confirmation: %s",
    async (paths) => {
      const uploads = Object.fromEntries(paths.map((path) => [path, RAFT]));
      const { grade, warnings } = courseWith({ ...uploads, "book.csv": `${header}\nann,,\nbob,,\n` });
      await expect(grade()).rejects.toThrow("You are grading Lab 2A, but");
      expect(await grade({ gradebookColumn: header.split(",")[1] })).toMatchObject({ exitCode: 0 });
      expect(warnings()).toContain("You are grading Lab 2A, but");
    },
  );

  test("another lab's title needs one even if the gradebook has no column for it", async () => {
    const { grade } = courseWith({ [uploadTo("Lab 2B")]: RAFT });
    await expect(grade()).rejects.toThrow("You are grading Lab 2A, but");
  });
});

test.each([
  ["raft (1).ts", `${RAFT};`, 2],
  ["raft-1.ts", `${RAFT};`, 2],
  ["raft (1).ts", RAFT, 0],
])("%s with the number of raft.ts and the text %s gives the exit code %i", async (file, text, exitCode) => {
  const { grade } = courseWith({ "class/aann_1_90001_raft.ts": RAFT, [`class/aann_1_90001_${file}`]: text });
  expect(await grade()).toMatchObject({ exitCode });
});

test.each([
  ["raft.ts", RAFT, 2],
  ["starter/raft.ts", RAFT, 2],
  ["raft.ts", 'export { Raft } from "./aann_1_90001_raft";', 0],
])("a platform's upload beside %s with %j gives exit code %d", async (main, text, code) => {
  const { grade } = courseWith({ [`class/ann/${main}`]: text, "class/ann/aann_1_90001_raft.ts": `${RAFT};` });
  expect((await grade()).exitCode).toBe(code);
});

test.each([
  ["starter/raft.ts", "raft.ts"],
  ["raft.ts", "raft_2a.ts"],
])("%s is graded, and the other Raft in %s is named", async (main, other) => {
  const { at, grade, warnings } = courseWith({ [`class/ann/${main}`]: RAFT, [`class/ann/${other}`]: `${RAFT};` });
  const { exitCode, graded } = await grade();
  const note = `${other} holds another Raft, which was not graded.`;
  expect([exitCode, objectionToSoleUpload(collectForLabs(at("class/ann"), []))]).toEqual([0, undefined]);
  expect(graded!.grades[0].notes).toContain(note);
  expect(warnings()).toContain(`ann: ${note}`);
});

test("an export that ends an excusal fills in her cell", async () => {
  const { grade, write, imported, listed } = courseWith({ ...ANN, "book.csv": BOOK.replace("ann,", "ann,EX") });
  await grade();
  write({ "book.csv": BOOK });
  expect([(await grade()).exitCode, cellsIn(imported())]).toEqual([0, "ann 1.5"]);
  expect(listed()).toEqual(['Ann A (ann)  1.5 → 1.5  "Raft (41)": now 1.5, and no longer excused or locked']);
});

test.each(["Midterm", "Lab 2A + 4A", "Lab 6A", "Lab 6", "Lab 6 Part A"])(
  "an export's only assignment, %s, is filled in with a warning",
  async (title) => {
    const { grade, imported, warnings } = courseWith({ ...ANN, "book.csv": BOOK.replace("Raft", title) });
    expect((await grade()).exitCode).toBe(0);
    expect(imported()).toContain("ann,1.5");
    expect(warnings()).toContain("is the right column");
  },
);
