/** A merge or a comparison takes what the other folders say now, and stops if they disagree. */
import { rmSync } from "node:fs";
import { mergeFolders } from "../commands/merge-folders";
import type { GradeOptions } from "../class/resolve-options";
import { noListener } from "../listener";
import { BOOK, LATE, RAFT, ADJUSTMENTS, courseWith, ANN, BOTH, SWAP } from "./course.fixture";
import { cellsIn } from "./stories.fixture";

describe("a merge", () => {
  const roster = "login,team,submitted,extension\nann,,2026-12-09 10:00,\nbob,,2026-12-09 10:00,\n";
  const files = { "class/ann/raft.py": "", "class/bob/raft.py": "other", "roster.csv": roster };
  const excused = { "book.csv": BOOK.replace("bob,", "bob,EX") };

  test.each<[string, Record<string, string>, string[] | undefined]>([
    ["Ann A (ann) has another extension", { "roster.csv": roster.replace("10:00,", "10:00,2") }, undefined],
    ["Ann A (ann) has another submission time", { "roster.csv": roster.replace("12-09", "12-06") }, undefined],
    ["Ann A (ann) has another row in the roster", { "roster.csv": roster.replace("ann,", "ann,owls") }, undefined],
    ["Bob B (bob) has another row in the gradebook", excused, undefined],
    ["two lists eve", { "roster.csv": `${roster}eve,,,\n` }, undefined],
    ["Ann A (ann) has another submission;", {}, ["ann=bob", "bob=ann"]],
  ])("refuses shards in either order, and says: %s", async (words, changed, match) => {
    const { at, write, grade } = courseWith(files);
    await grade({ ...LATE, out: at("one"), shard: { number: 1, of: 2 } });
    write(changed);
    await grade({ ...LATE, out: at("two"), shard: { number: 2, of: 2 }, ...(match && { match }) });
    const merge = (...shards: string[]) => mergeFolders(shards.map(at), { out: at("out") }, noListener);
    expect(() => merge("one", "two")).toThrow(words);
    expect(() => merge("two", "one")).toThrow(words);
    await grade({ out: at("one"), ...(match && { match }) });
    expect(() => merge("one", "two")).not.toThrow();
  });

  test("refuses a shard that alone was adjusted with a new export", async () => {
    const { at, write, grade, adjust } = courseWith(files);
    for (const [i, out] of ["one", "two"].entries()) await grade({ out: at(out), shard: { number: i + 1, of: 2 } });
    write(excused);
    adjust({ out: at("two"), gradebook: at("book.csv") });
    expect(() => mergeFolders([at("one"), at("two")], { out: at("out") }, noListener)).toThrow("Bob B (bob) has");
  });
});

test("a merge applies the adjustments that the shards have at that time", async () => {
  const { at, grade, adjust, merge, write, imported, listed } = courseWith(BOTH);
  for (const [i, out] of ["one", "two"].entries()) await grade({ out: at(out), shard: { number: i + 1, of: 2 } });
  merge("one", "two");
  write({ "one/adjustments.csv": `${ADJUSTMENTS}ann,1,Bonus` });
  expect([adjust(), cellsIn(imported())]).toEqual([0, "ann 1.5, bob 1.5"]);
  expect([merge("one", "two"), listed()]).toEqual([0, ['Ann A (ann)  1.5 → 2.5  adjustment: +1, "Bonus"']]);
  write({ "two/adjustments.csv": `${ADJUSTMENTS}ann,0.5,Style` });
  expect([merge("one", "two"), cellsIn(imported())]).toEqual([0, "ann 2.5, bob 1.5"]);
  write({ "two/adjustments.csv": `${ADJUSTMENTS}ann,half,Style` });
  expect(() => merge("one", "two")).toThrow('"half"');
});

test.each([
  ["repeated", "ann,1,Bonus\nann,1,Bonus", '3.5  adjustment: +1, "Bonus"'],
  ["removed", "", '1.5  adjustment removed: +1, "Bonus"'],
])("a merge follows a shard's adjustment that is %s", async (_, rows, change) => {
  const { at, grade, merge, write, listed } = courseWith({
    ...ANN,
    "one/adjustments.csv": `${ADJUSTMENTS}ann,1,Bonus`,
  });
  await grade({ out: at("one") });
  merge("one");
  write({ "one/adjustments.csv": ADJUSTMENTS + rows });
  expect([merge("one"), listed()]).toEqual([0, [`Ann A (ann)  2.5 → ${change}`]]);
});

test("a shard without its table keeps the adjustments that it was graded with", async () => {
  const { at, grade, merge, imported } = courseWith({ ...ANN, "one/adjustments.csv": `${ADJUSTMENTS}ann,1,Bonus` });
  await grade({ out: at("one") });
  rmSync(at("one/adjustments.csv"));
  expect([merge("one"), cellsIn(imported())]).toEqual([0, "ann 2.5"]);
});

describe.each(["this", "an older"])("in a folder that %s version merged and graded again, a merge lists", (version) => {
  const roster = "login,submitted,extension\nann,2026-12-09 10:00,\nbob,2026-12-06 10:00,";

  test.each<[string, Record<string, string>, string[], string]>([
    ["a withdrawn grade that comes back", {}, ["bob="], 'Bob B (bob)  none → 1.5  submission: "bob"'],
    [
      "a resubmission that it undoes",
      { "class/bob/raft.ts": `${RAFT};;` },
      [],
      "Bob B (bob)  1.5 → 1.5  new files; note: the same time as before",
    ],
    [
      "an extension that it undoes",
      { "roster.csv": roster.replace("10:00,", "10:00,2") },
      [],
      "Ann A (ann)  1.5 → 1.2  extension: now 2 days late",
    ],
  ])("%s", async (_, changed, match, line) => {
    const { at, grade, merge, write, listed, makeOlder } = courseWith({ ...BOTH, "roster.csv": roster });
    for (const [i, out] of ["one", "two"].entries())
      await grade({ ...LATE, out: at(out), shard: { number: i + 1, of: 2 } });
    merge("one", "two");
    if (version !== "this") makeOlder();
    write(changed);
    await grade({ match });
    expect([merge("one", "two"), listed()]).toEqual([0, [line]]);
  });
});

test("a second merge lists an excusal that it ends", async () => {
  const { at, grade, adjust, merge, imported, listed } = courseWith({
    ...BOTH,
    "new.csv": BOOK.replace("bob,", "bob,EX"),
  });
  await grade({ out: at("one") });
  merge("one");
  adjust({ gradebook: at("new.csv") });
  expect([merge("one"), cellsIn(imported())]).toEqual([0, "ann 1.5, bob 1.5"]);
  expect(listed()).toEqual([expect.stringMatching(/^Bob B .* no longer excused/)]);
});

describe("a merge of sections", () => {
  const files = {
    ...BOTH,
    "mon.csv": "login,submitted\nann,2026-12-09 10:00",
    "tue.csv": "login,submitted,extension\nbob,2026-12-09 10:00,1",
    "all.csv": "login,submitted,extension\nann,2026-12-09 10:00,\nbob,2026-12-09 10:00,1",
    "tue/adjustments.csv": `${ADJUSTMENTS}bob,1,Bonus`,
  };

  test.each(["one download", "a download each", "a match for nobody"])(
    "keeps each TA's points, with %s",
    async (how) => {
      // A roster on which everybody is late or has an extension is no section.
      const rosters = { "mon.csv": `${files["mon.csv"]}\ncyd`, "tue.csv": `${files["tue.csv"]}\ndee` };
      const { at, grade, adjust, write, imported } = courseWith({ ...files, ...rosters });
      for (const [out, other] of [
        ["mon", "bob"],
        ["tue", "ann"],
      ]) {
        if (how === "a download each") rmSync(at(`class/${other}`), { recursive: true });
        await grade({
          ...LATE,
          out: at(out),
          roster: at(`${out}.csv`),
          match: how === "a match for nobody" ? [`${other}=`] : [],
        });
        write(BOTH);
      }
      const points = /ann,1\.2\s+Bob B,2,bob,2\.35\s/;
      for (const order of [
        ["mon", "tue"],
        ["tue", "mon"],
      ]) {
        expect([mergeFolders(order.map(at), { out: at("out") }, noListener), adjust()]).toEqual([0, 0]);
        expect(imported()).toMatch(points);
      }
      await expect(grade()).rejects.toThrow("--roster");
      expect((await grade({ roster: at("all.csv") })).exitCode).toBe(0);
      expect(imported()).toMatch(points);
    },
  );

  async function merged(own: Record<string, string>, match: string[] = []): Promise<[number, string]> {
    const { at, grade, imported } = courseWith(own);
    await grade({ out: at("mon"), roster: at("mon.csv"), match });
    await grade({ out: at("tue"), roster: at("tue.csv") });
    return [mergeFolders([at("mon"), at("tue")], { out: at("out") }, noListener), imported()];
  }

  test("names a student who is on two rosters", async () => {
    const rosters = { "mon.csv": "login\nann\neve", "tue.csv": "login\nbob\neve" };
    await expect(merged({ ...BOTH, ...rosters })).rejects.toThrow('both list "eve"');
  });

  test("takes a match for nobody from the student's own section, in either order", async () => {
    const { at, grade, imported } = courseWith({ ...files, "class/Bob B/raft.ts": `${RAFT};;` });
    await grade({ out: at("mon"), roster: at("mon.csv") });
    await grade({ out: at("tue"), roster: at("tue.csv"), match: ["Bob B="] });
    for (const order of [
      ["mon", "tue"],
      ["tue", "mon"],
    ]) {
      expect(mergeFolders(order.map(at), { out: at("out") }, noListener)).toBe(0);
      expect(imported()).toContain("bob,2.5");
    }
  });

  test("refuses a match that the student's own section lacks", async () => {
    const own = { ...ANN, "class/xyz/raft.ts": `${RAFT};`, "mon.csv": "login\nann", "tue.csv": "login\nbob" };
    await expect(merged(own, ["xyz=bob"])).rejects.toThrow("its students");
  });

  test("accepts a tutorial that is on two rosters", async () => {
    const rosters = { "mon.csv": "login,group\nann,A\nbob,A", "tue.csv": "login,group\neve,A" };
    expect(await merged({ ...BOTH, ...rosters })).toEqual([0, expect.stringContaining("bob,1.5")]);
  });

  test("refuses a team that is on two rosters", async () => {
    const withTeam = (team: string) =>
      merged({ ...ANN, "mon.csv": `login,team\nann,${team}`, "tue.csv": `login,team\nbob,${team.toUpperCase()}` });
    await expect(withTeam("owls")).rejects.toThrow(/"owls".*Ann A.*Bob B/);
    expect(await withTeam("none")).toEqual([0, expect.stringContaining("ann,1.5")]);
  });

  test("leaves an open submission to the section whose student waits for it", async () => {
    const book = BOOK.replace("Ann A", "Ann Ames").replace("Bob B", "Bob Best");
    const rosters = { "mon.csv": "login\nann", "tue.csv": "login\nbob" };
    const own = { ...rosters, "book.csv": book, "class/Ames/raft.ts": RAFT, "class/Best/raft.ts": RAFT };
    expect(await merged(own)).toEqual([2, expect.not.stringContaining("1.5")]);
    expect(await merged(own, ["Ames=ann"])).toEqual([2, expect.stringContaining("ann,1.5")]);
    await expect(merged(own, ["Best=ann", "Ames="])).rejects.toThrow("which section it belongs to");
  });

  test.each<[string, Record<string, string>, Partial<GradeOptions>]>([
    ["its files", { "class/ann/raft.ts": `${RAFT};;` }, {}],
    ["which section it belongs to", { "tue/adjustments.csv": "" }, { match: SWAP }],
    ["another row in the gradebook for Bob B", { "book.csv": BOOK.replace("bob,", "bob,EX") }, {}],
    ["no row in the gradebook for Ann A", { "book.csv": BOOK.replace("Ann A,1,ann,\n", "") }, {}],
    ["a different rule for late submissions", {}, LATE],
  ])("refuses folders that disagree: %s", async (words, changed, options) => {
    const { at, grade, write } = courseWith(files);
    await grade({ out: at("mon"), roster: at("mon.csv") });
    write(changed);
    await grade({ out: at("tue"), roster: at("tue.csv"), ...options });
    expect(() => mergeFolders([at("mon"), at("tue")], { out: at("out") }, noListener)).toThrow(words);
  });
});

test("a repeated comparison takes the other folder's corrected adjustments", async () => {
  const { at, grade, write, imported } = courseWith({ ...BOTH, "old/adjustments.csv": `${ADJUSTMENTS}ann,-1,Copied` });
  await grade({ out: at("old") });
  await grade({ compare: at("old") });
  write({ "old/adjustments.csv": `${ADJUSTMENTS}bob,-1,Copied` });
  await grade({ compare: at("old") });
  expect(imported()).toMatch(/ann,1.5[^]*bob,0.5/);
});

test("a repeated comparison follows an adjustment to its student's new attempt", async () => {
  const { at, grade, write, imported } = courseWith({ ...ANN, "old/adjustments.csv": `${ADJUSTMENTS}ann,-1,Copied` });
  await grade({ out: at("old") });
  rmSync(at("class/ann"), { recursive: true });
  write({ "class/Ann A/raft.ts": RAFT });
  await grade({ compare: at("old") });
  await grade({ compare: at("old") });
  expect(imported()).toContain("ann,0.5");
});

test("a row of the merged folder's own table outlasts the shard's", async () => {
  const row = `${ADJUSTMENTS}ann,-1,Copied`;
  const { at, grade, merge, write, imported } = courseWith({ ...ANN, "one/adjustments.csv": row });
  await grade({ out: at("one") });
  merge("one");
  write({ "out/adjustments.csv": row, "one/adjustments.csv": ADJUSTMENTS });
  expect([merge("one"), cellsIn(imported())]).toEqual([0, "ann 0.5"]);
});

test("a row of the new folder's table replaces the compared folder's", async () => {
  const { at, grade, adjust, write, listed } = courseWith({
    ...ANN,
    "old/adjustments.csv": `${ADJUSTMENTS}ann,-1,Copied`,
  });
  await grade({ out: at("old") });
  await grade({ compare: at("old") });
  write({ "out/adjustments.csv": `${ADJUSTMENTS}ann,0,Checked` });
  expect([adjust(), listed()]).toEqual([
    0,
    ['Ann A (ann)  0.5 → 1.5  adjustment: +0, "Checked"; adjustment removed: -1, "Copied"'],
  ]);
});
