/** Tests that hostile submission folders change neither the other students' grades nor any file outside the output folder. */
import { mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import type { Grade } from "../../../tester/grade/result";
import { kitRoot } from "../../../tester/base/kit-root";
import { INTRUDERS, UNSPEAKABLE } from "./crowd";
import { GradedClass, NEIGHBOURS, SANDBOX } from "./graded-class";

const FEW = ["--labs", "2a/lone-server", "--seeds", "1"];
const CONFINED = [...FEW, "--sandbox", SANDBOX];

const all = new GradedClass();
afterAll(() => all.remove());

let calm: Map<string, Grade>;
let calmJournal: string;
let calmRows: string[];
const before = readdirSync(kitRoot());

beforeAll(async () => {
  all.addNeighbours();
  expect((await all.grade("grades", ...CONFINED)).code).toBe(0);
  [calm, calmJournal, calmRows] = [all.grades("grades"), all.journal("grades"), all.rows("grades", NEIGHBOURS)];
  for (const { name, write } of INTRUDERS) {
    mkdirSync(join(all.submissions, name));
    write(join(all.submissions, name));
  }
  mkdirSync(Buffer.concat([Buffer.from(`${all.submissions}/`), UNSPEAKABLE]));
});

test("without hostile submissions, every student gets a grade, and the grades aren't all equal", () => {
  expect([...calm.keys()]).toEqual(NEIGHBOURS);
  expect(new Set(calmRows.map((row) => row.replace(/^\w+/, ""))).size).toBeGreaterThan(1);
});

test("hostile submissions only add rows, whether graded into the same folder or a new one", async () => {
  const surroundings = all.surroundings();
  expect((await all.grade("grades", ...CONFINED)).code).toBe(2);
  // The sandbox doesn't affect the grades either. Without a sandbox, the results of type checks are cached.
  const anew = await all.grade("anew", ...FEW, "--sandbox", "none", "--jobs", "1", "--verify", "3");
  expect(anew).toMatchObject({ code: 2, stdout: expect.stringContaining("3 submissions graded again: 0 results") });
  for (const out of ["grades", "anew"]) {
    expect(NEIGHBOURS.map((name) => all.grades(out).get(name))).toEqual(NEIGHBOURS.map((name) => calm.get(name)));
    expect(all.rows(out, NEIGHBOURS)).toEqual(calmRows);
  }
  expect(all.journal("grades").startsWith(calmJournal)).toBe(true);
  expect(all.surroundings()).toBe(surroundings);
});

test("the journal has exactly one line per tested submission and lab part", () => {
  const parts = all.units("anew").map(({ submission, result }) => `${submission}/${result.lab}`);
  expect(new Set(parts).size).toBe(parts.length);
  const names = new Set(all.units("anew").map(({ submission }) => submission));
  const open = [...all.grades("anew").values()].filter(({ labs }) => labs[0].isOpen);
  expect(names.size + open.length).toBe(NEIGHBOURS.length + INTRUDERS.length + 1);
});

test.each(INTRUDERS.map((intruder) => [JSON.stringify(intruder.name).slice(0, 40), intruder] as const))(
  "%s earns nothing, with an explanation",
  (_shown, { name, says }) => {
    const { labs, notes } = all.grades("anew").get(name)!;
    expect(labs.map(({ earned }) => earned)).toEqual([0]);
    expect([labs[0].because, ...notes].join(" ")).toMatch(says);
  },
);

test("no stray files appear next to the grades or in the working directory", () => {
  expect(all.beside()).toEqual(["anew", "class", "grades", "home", "tmp"]);
  expect(readdirSync(kitRoot())).toEqual(before);
});
