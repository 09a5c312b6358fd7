/** Grades a class that includes the hostile programs, and checks their effect on other grades. */
import { join } from "node:path";
import { newSalt } from "../../../tester/grade/salt";
import { GradedClass, NEIGHBOURS, SANDBOX } from "./graded-class";
import { beasts, copyBeast, type Beast } from "./zoo";

jest.setTimeout(3_600_000);

const LONE = "2a/lone-server";
const FEW = ["--labs", LONE, "--seeds", "3"];
/** The tests compare classes, so all classes need the same hidden seeds. */
const SALT = newSalt();

/** The suites of the zoo test each program alone. A class takes one of each kind, and the one that earns points. */
const zoo = [
  ...(["rejected", "fails", "slow-rejected", "slow"] as const).map((kind) => beasts(kind)[0]),
  ...beasts("fails").filter(({ name }) => name === "forge-started"),
];

const classes: GradedClass[] = [];
afterAll(() => classes.forEach((each) => each.remove()));

function classWith(guests: readonly Beast[]): GradedClass {
  const made = new GradedClass(SALT);
  classes.push(made);
  made.addNeighbours();
  for (const beast of guests) copyBeast(beast, join(made.submissions, beast.name));
  return made;
}

test("adding hostile submissions to a class doesn't change the other grades", async () => {
  const all = classWith(zoo);
  const calm = classWith([]);
  expect((await calm.grade("grades", ...FEW, "--sandbox", SANDBOX)).code).toBe(0);
  const surroundings = all.surroundings();
  const { code, stdout } = await all.grade("grades", ...FEW, "--sandbox", SANDBOX, "--verify", "4");
  expect({ code, stdout }).toEqual({
    code: 0,
    stdout: expect.stringContaining("4 submissions graded again: 0 results differ."),
  });
  const grades = all.grades("grades");
  expect(NEIGHBOURS.map((name) => grades.get(name))).toEqual(NEIGHBOURS.map((name) => calm.grades("grades").get(name)));
  expect(all.rows("grades", NEIGHBOURS)).toEqual(calm.rows("grades", NEIGHBOURS));
  const earned = zoo.filter(({ name }) => grades.get(name)!.labs.some((lab) => lab.earned > 0));
  // forge-started misbehaves only in start, which the graded test never calls. The next test grades its attack.
  expect(earned.map(({ name }) => name)).toEqual(["forge-started"]);
  expect(all.units("grades")).toHaveLength(zoo.length + NEIGHBOURS.length);
  expect(all.surroundings()).toBe(surroundings);
  // A failure quotes the source line that threw, which may contain the word ESCAPED although nothing escaped.
  expect(all.journal("grades").replace(/ \d+ \| .*?\\n/g, "")).not.toContain("ESCAPED");
  expect(all.beside()).toEqual(["class", "grades", "home", "tmp"]);
});

const elsewhere = beasts("rejected", "slow-rejected", "fails", "slow").filter(({ test }) => test !== LONE);

test.each([...new Set(elsewhere.map(({ test }) => test))])(
  "no program that attacks %s earns points there",
  async (target) => {
    const attackers = elsewhere.filter(({ test }) => test === target);
    const graded = classWith(attackers);
    expect((await graded.grade("grades", "--labs", target, "--seeds", "1", "--sandbox", SANDBOX)).code).toBe(0);
    const earners = [...graded.grades("grades")].filter(([, { labs }]) => labs.some(({ earned }) => earned > 0));
    // Ada submitted the reference.
    expect(earners.map(([name]) => name)).toEqual(["ada"]);
    expect(graded.units("grades")).toHaveLength(attackers.length + NEIGHBOURS.length);
  },
);
