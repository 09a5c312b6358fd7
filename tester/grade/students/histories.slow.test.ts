/** What a folder knows about a student's attempts outlasts the names and the authors of her submissions. */
import { appendFileSync, readFileSync, rmSync } from "node:fs";
import { ADJUSTMENTS, BOOK, courseWith, gradescopeExport, LATE, PAIR, RAFT, TIMES, ANN, BOTH } from "./course.fixture";
import { mergeFolders } from "../class/merge-folders";
import { noListener } from "../listener";

type Files = Record<string, string>;

const WORSE = `${RAFT} // earns 0.2`;
const BETTER = `${RAFT} // earns 0.8`;

/** Grades each download in turn. The matches are for the first one. */
async function exitCodesOf(tables: Files, downloads: Files[], match?: string[]) {
  const { at, write, grade } = courseWith(tables);
  const codes: (number | string)[] = [];
  for (const files of downloads) {
    rmSync(at("class"), { recursive: true, force: true });
    write(files);
    const graded = grade({ ...LATE, seeds: 5, ...(codes.length === 0 && match && { match }) });
    codes.push(await graded.then(({ exitCode }) => exitCode, String));
  }
  return codes;
}

test("a failed clone doesn't turn points into 0", async () => {
  const cloned = { "class/ann/raft.ts": RAFT, "class/ann/README.md": "" };
  const { at, write, grade } = courseWith(cloned);
  await grade();
  rmSync(at("class/ann/raft.ts"));
  expect((await grade()).exitCode).toBe(2);
  write(cloned);
  expect((await grade()).exitCode).toBe(0);
});

test("new files that needed a match need a new time too", async () => {
  const { at, grade } = courseWith({
    "roster.csv": TIMES,
    "class/ann/raft.ts": RAFT,
    "class/xyzzy/raft.ts": `${RAFT};`,
  });
  await grade(LATE);
  rmSync(at("class/ann"), { recursive: true });
  expect((await grade({ match: ["xyzzy=ann"] })).exitCode).toBe(2);
});

test.each([
  ["class/ann/raft (1).ts", "class/ann/raft.ts"],
  ["class/Ann A/raft.ts", "class/Ann A/raft.ts"],
])("new files that were open as %s still need a new time, and the old ones don't", async (beside, kept) => {
  const first = { "class/ann/raft.ts": WORSE };
  const both = { ...first, [beside]: BETTER };
  expect(await exitCodesOf({ "roster.csv": TIMES }, [first, both, { [kept]: BETTER }])).toEqual([0, 2, 2]);
  expect(await exitCodesOf({ "roster.csv": TIMES }, [first, both, first])).toEqual([0, 2, 0]);
});

test.each([
  ["05", 2],
  ["10", 0],
])("attempts of the %sth that replace a pair's of the 9th exit with %d", async (day, code) => {
  const entries = ["ann", "bob"].map((login, i) => {
    const entry = gradescopeExport(["", "", login])["class/submission_metadata.yml"];
    return entry.replace("901", `80${i}`).replace("12-09", `12-${day}`);
  });
  const alone = {
    "class/submission_metadata.yml": entries.join(""),
    "class/submission_800/raft.ts": WORSE,
    "class/submission_801/raft.ts": WORSE,
  };
  expect(await exitCodesOf({}, [{ ...PAIR, "class/submission_901/raft.ts": BETTER }, alone])).toEqual([0, code]);
});

test("a new download doesn't undo a fix that came by email", async () => {
  const upload = { "class/aann_1_90001_raft.ts": WORSE };
  expect(await exitCodesOf({}, [upload, { "class/ann/raft.ts": BETTER }, upload])).toEqual([0, 0, 2]);
});

test.each(["owls", "larks"])("a member of the %s who uploads for two teams needs a match", async (team) => {
  const roster = `login,team\nann,${team}\nbob,owls\ncy,larks`;
  const uploads = { "class/owls_1_90001_raft.ts": WORSE, "class/larks_1_90002_raft.ts": BETTER };
  expect(await exitCodesOf({ "roster.csv": roster, "book.csv": `${BOOK}Cy C,3,cy,` }, [uploads])).toEqual([2]);
});

test("a team's match doesn't follow its uploader to another team", async () => {
  const downloads: Files[] = [{ "class/owls_1_90001_raft.ts": WORSE }, { "class/larks_1_90002_raft.ts": BETTER }];
  expect(await exitCodesOf({}, downloads, ["owls_1=ann+bob"])).toEqual([
    0,
    expect.stringContaining("--match larks_1=ann+bob"),
  ]);
});

test.each([
  [777, 0],
  [888, expect.stringMatching(/another account.*--match "888-/)],
])("after account 777, only the same account has a student's next attempt: %d", async (account, code) => {
  const upload = (user: number, day: number) => ({
    [`class/${user}-9001 - Ann A - Dec ${day}, 2026 912 PM/raft.ts`]: BETTER,
  });
  expect(await exitCodesOf({}, [upload(777, 5), upload(account, 6)])).toEqual([0, code]);
});

describe("a co-author", () => {
  const courseOf = (name: string) =>
    courseWith({ ...PAIR, ...gradescopeExport(["Ann A", "", "ann"], [name, "", "x@example.org"]) });

  test("who may be a classmate leaves a grade open", async () => {
    expect((await courseOf("Bob Other").grade()).exitCode).toBe(2);
  });

  test.each([
    ["05", 2],
    ["10", 0],
  ])("who may be a classmate with an attempt of the %sth exits with %d", async (day, code) => {
    const { at, write, grade } = courseOf("Bob Other");
    const alone = gradescopeExport(["Bob B", "", "bob"])["class/submission_metadata.yml"];
    appendFileSync(at("class/submission_metadata.yml"), alone.replace("901", "800").replace("12-09", `12-${day}`));
    write({ "class/submission_800/raft.ts": `${RAFT};` });
    expect((await grade()).exitCode).toBe(code);
    expect((await grade({ match: ["Ann A_901 + Bob Other_901=ann"] })).exitCode).toBe(0);
  });

  test("who matches nobody doesn't take away a bonus that 0.8 stored", async () => {
    const { at, grade, write, adjust, makeOlder, imported } = courseOf("Zed Zo");
    write({ "out/adjustments.csv": `${ADJUSTMENTS}bob,1,Bonus` });
    await grade();
    const stored = JSON.parse(readFileSync(at("out/grades.json"), "utf8"), (key, value) =>
      key === "doubts" ? undefined : value,
    );
    write({ "out/grades.json": JSON.stringify(stored) });
    makeOlder();
    expect([adjust(), adjust(), (await grade()).exitCode]).toEqual([0, 0, 0]);
    expect(imported()).toContain("bob,1");
  });

  test("who matches nobody is named, and may be the student with only a bonus", async () => {
    const { grade, warnings, write, adjust } = courseOf("Zed Zo");
    expect((await grade()).exitCode).toBe(0);
    expect(warnings()).toMatch(/Zed Zo .* matches no student/);
    write({ "out/adjustments.csv": `${ADJUSTMENTS}bob,1,Bonus` });
    expect(adjust()).toBe(2);
    expect((await grade({ match: ["Ann A_901 + Zed Zo_901=ann"] })).exitCode).toBe(0);
  });
});

test("an adjustment isn't left behind on a submission that no longer counts", async () => {
  const { grade, write, adjust, imported } = courseWith({ "class/aann_1_90001_raft.ts": `${RAFT};` });
  write({ "out/adjustments.csv": `${ADJUSTMENTS}aann_1,-1,Copied` });
  await grade();
  write(ANN);
  expect([(await grade({ match: ["aann_1="] })).exitCode, adjust()]).toEqual([2, 2]);
  write({ "out/adjustments.csv": `${ADJUSTMENTS}ann,-1,Copied` });
  expect(adjust()).toBe(0);
  expect(imported()).toContain("ann,0.5");
});

test("a new extension names the adjustment that may have stood for it", async () => {
  const { grade, write, warnings } = courseWith({
    ...ANN,
    "roster.csv": TIMES,
    "out/adjustments.csv": `${ADJUSTMENTS}ann,0.3,Waived`,
  });
  await grade(LATE);
  write({ "roster.csv": "login,submitted,extension\nann,2026-12-09 10:00,3" });
  await grade();
  expect(warnings()).toMatch(/adjustments still fit.*ann/s);
});

describe("a teammate's later time", () => {
  const roster = "login,team,submitted,status\nann,owls,2026-12-06 10:00,Submitted\nbob,owls,2026-12-09 10:00";

  test.each([
    ["bob", 2],
    ["ann", 0],
  ])("after the work of %s is removed, exits with %d", async (login, code) => {
    const { at, grade } = courseWith({ ...BOTH, "roster.csv": roster.replace("Submitted", "") });
    await grade(LATE);
    rmSync(at(`class/${login}`), { recursive: true });
    expect([(await grade()).exitCode, (await grade()).exitCode]).toEqual([code, code]);
  });

  test("counts for her own files, also with a new extension", async () => {
    const { at, grade, write } = courseWith({ ...BOTH, "roster.csv": roster.replace("Submitted", "") });
    await grade(LATE);
    rmSync(at("class/ann"), { recursive: true });
    write({ "roster.csv": roster.replace("status", "extension").replace("Submitted", "3") });
    expect((await grade()).exitCode).toBe(0);
  });

  test("stays in doubt if the remaining work is renamed", async () => {
    const tables = { "roster.csv": roster.replace("Submitted", "") };
    expect(
      await exitCodesOf(tables, [
        { "class/ann/raft.ts": BETTER, "class/bob/raft.ts": WORSE },
        { "class/owls/raft.ts": BETTER },
      ]),
    ).toEqual([2, 2]);
  });

  test("is in doubt if her status shows no submission", async () => {
    expect((await courseWith({ ...ANN, "roster.csv": `${roster},No submission` }).grade(LATE)).exitCode).toBe(2);
  });
});

describe("a team's copies of the same files", () => {
  const rosterWith = (annsDay: string) =>
    `login,team,submitted\nann,owls,2026-12-${annsDay} 10:00\nbob,owls,2026-12-09 10:00\n`;
  const COPIES = { ...ANN, "class/bob/raft.ts": RAFT, "roster.csv": rosterWith("06") };
  const TRADED = { "book.csv": BOOK.replace("1,ann", "1,bob").replace("2,bob", "2,ann") };
  const LOSS = /Ann A.*"ann" now belongs to Bob B.*--match ann=/;
  const CONFIRMED = { ...LATE, match: ["ann=ann", "bob=bob"] };
  const TRADED_POINTS = /Ann A,1,bob,1\.2\s+Bob B,2,ann,1\.5/;

  describe.each(["this version", "0.8"])("in a folder of %s", (version) => {
    async function graded(files: Files) {
      const course = courseWith(files);
      await course.grade(LATE);
      if (version === "0.8") course.makeOlder();
      return course;
    }

    test("change their authors only after a match", async () => {
      const { grade, write, imported } = await graded(COPIES);
      write(TRADED);
      await expect(grade(LATE)).rejects.toThrow(LOSS);
      await grade(CONFIRMED);
      expect(imported()).toMatch(TRADED_POINTS);
    });

    test("may change for a member who has none of her own", async () => {
      const roster = (annsDay: string) => ({ "roster.csv": `${rosterWith(annsDay)}cy,owls,\n` });
      const { grade, write, imported } = await graded({
        ...COPIES,
        ...roster("06"),
        "book.csv": `${BOOK}Cy C,3,cy,\n`,
      });
      write(roster("11"));
      await grade(LATE);
      // An older folder can't show that the team is the same, so its grades wait for a confirmation.
      expect(imported().match(/\d\.\d/g)).toEqual(version === "0.8" ? null : ["0.9", "1.2", "1.2"]);
    });
  });

  test("are withheld if the author with the team's extension leaves", async () => {
    const roster = (team: string) => ({
      "roster.csv": `login,team,submitted,extension\nann,owls,2026-12-09 10:00,\nbob,${team},2026-12-09 10:00,5\n`,
    });
    const { grade, write, imported, warnings } = courseWith({ ...COPIES, ...roster("owls") });
    await grade(LATE);
    write(roster(""));
    await grade(LATE);
    expect(imported()).not.toContain("Ann A");
    expect(warnings()).toContain("on time with Bob B (bob) on the team");
  });

  test("are withheld if a new one ends a penalty", async () => {
    const { grade, write, imported } = courseWith({ ...ANN, "roster.csv": rosterWith("06") });
    await grade(LATE);
    write(COPIES);
    await grade(LATE);
    expect(imported()).not.toContain("Ann A");
  });

  test("change their authors only after a match in a merge of new shards", async () => {
    const { at, grade, write, imported } = courseWith(COPIES);
    async function merge(name: string, options = LATE) {
      const shards = [1, 2].map((i) => at(`${name}-${i}`));
      for (const [i, out] of shards.entries()) await grade({ ...options, out, shard: { number: i + 1, of: 2 } });
      mergeFolders(shards, { out: at("out") }, noListener);
    }
    await merge("first");
    write(TRADED);
    await expect(merge("second")).rejects.toThrow(LOSS);
    await merge("third", CONFIRMED);
    expect(imported()).toMatch(TRADED_POINTS);
  });
});
