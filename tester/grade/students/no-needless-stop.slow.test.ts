/** Only what the manual lists stops a command. In these cases it goes on, and gives the right grade. */
import { rmSync } from "node:fs";
import { ADJUSTMENTS, ANN, BOTH, courseWith, LATE, RAFT, TEAM } from "./course.fixture";

const adjusted = (rows: string) => ({ "out/adjustments.csv": ADJUSTMENTS + rows });
const ONLY_ANN = { "roster.csv": "login,team\nann,owls", "book.csv": "login,Grade\nann," };

test("a dissolved team's adjustment doesn't pass to the team that a member joins", async () => {
  const files = { "class/owls/raft.ts": RAFT, "class/bats/raft.ts": `${RAFT};`, ...adjusted("owls,-1,Copied") };
  const { at, grade, write, imported, said } = courseWith({ ...files, "roster.csv": "login,team\nann,bats\nbob,owls" });
  await grade();
  rmSync(at("class/owls"), { recursive: true });
  write({ "roster.csv": "login,team\nann,bats\nbob,bats" });
  await grade();
  expect(imported()).toMatch(/ann,1.5\n.*bob,1.5/);
  expect(said()).toMatch(/skipped.*"owls"/);
});

test("teammates' copies keep their own adjustments, also after one of them drops", async () => {
  const copies = { "class/raft-ann/raft.ts": RAFT, "class/raft-bob/raft.ts": RAFT };
  const { grade, write, imported } = courseWith({ ...copies, ...TEAM, ...adjusted("ann,-1,Style\nbob,-0.5,Style") });
  await grade();
  expect(imported()).toMatch(/ann,0.5\n.*bob,1\n/);
  write(ONLY_ANN);
  expect((await grade()).exitCode).toBe(0);
  expect(imported()).toContain("ann,0.5");
});

test("a former student's adjustment is skipped for good, and in a comparison, but a typo is reported", async () => {
  const rows = "ann,1,Bonus\nbob,1,Bonus\n";
  const { at, grade, write, said } = courseWith({
    ...ANN,
    "roster.csv": "login\nann\nbob",
    "book.csv": ONLY_ANN["book.csv"],
    ...adjusted(rows),
  });
  await grade();
  write({ ...ONLY_ANN, "new/adjustments.csv": ADJUSTMENTS + rows });
  for (const options of [{}, {}, { out: at("new"), compare: at("out") }])
    expect((await grade(options)).exitCode).toBe(0);
  write(adjusted(`${rows}bobb,1,Bonus`));
  expect([(await grade()).exitCode, said()]).toEqual([2, expect.stringContaining('"bobb" matches no submission')]);
});

test("an unreadable time in the gradebook withholds a grade only if a penalty depends on it", async () => {
  const book = "login,Grade,submitted\nann,,see mail\nbob,,2026-12-09 10:00";
  const { grade, write, imported } = courseWith({
    ...BOTH,
    "book.csv": book,
    "roster.csv": "login,submitted\nann,2026-12-06 10:00\nbob,",
  });
  await grade(LATE);
  expect(imported()).toMatch(/ann,1.5\n.*bob,1.2/);
  write({ "roster.csv": "login\nann\nbob" });
  expect((await grade(LATE)).exitCode).toBe(2);
  expect(imported()).not.toContain("ann");
});

test("a teammate's time in the gradebook counts", async () => {
  const book = "login,Grade,submitted\nann,,\nbob,,2026-12-09 10:00";
  const { grade, imported } = courseWith({ ...ANN, ...TEAM, "book.csv": book });
  await grade(LATE);
  expect(imported()).toContain("ann,1.2");
});

test("a match may be repeated after its submission is gone", async () => {
  const { at, grade } = courseWith({ ...ANN, "class/junk/raft.ts": RAFT });
  await grade({ match: ["junk="] });
  rmSync(at("class/junk"), { recursive: true });
  expect((await grade({ match: ["junk="] })).exitCode).toBe(0);
  expect((await grade({ match: ["junk="] })).exitCode).toBe(0);
});

test.each<[string, Record<string, string>]>([
  ["a backup beside the adjustments", { ...adjusted(""), "out/adjustments-old.csv": `${ADJUSTMENTS}ann,1,Bonus` }],
  ["an unreadable extension without a deadline", { "roster.csv": "login,extension\nann,ask me" }],
])("%s changes nothing", async (_, files) => {
  const { grade, imported } = courseWith({ ...ANN, ...files });
  await grade();
  expect(imported()).toContain("ann,1.5");
});

test("a total waits if a lab part is added", async () => {
  const { grade, listed } = courseWith({ ...ANN, "out/adjustments.csv": "student,total,reason\nann,2,By hand" });
  await grade();
  await grade({ labs: ["2a/lone-server", "2b/even-cluster"], runAll: true });
  expect(listed().join()).toMatch(/2 → none .*the total was given for other work/);
});
