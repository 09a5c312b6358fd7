/** Grades a class that includes the hostile programs, and checks their effect on other grades and on CPU time. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { sampleOf } from "../../../tester/dev/sample.fixture";
import { newSalt } from "../../../tester/grade/salt";
import { RUN_CPU_LIMIT_MS } from "../../../tester/run/limits";
import { GradedClass, NEIGHBOURS, SANDBOX } from "./graded-class";
import { beasts, copyBeast, type Beast } from "./zoo";

jest.setTimeout(3_600_000);

const LONE = "2a/lone-server";
const FEW = ["--labs", LONE, "--seeds", "3"];
/** The tests compare classes, so all classes need the same hidden seeds. */
const SALT = newSalt();

/** The suites of the zoo test each program alone. A class takes a share, and always the one that earns points. */
const zoo = [
  ...sampleOf(beasts("rejected", "fails"), 4, 4),
  ...sampleOf(beasts("slow-rejected", "slow"), 4, 4),
  ...beasts("fails").filter(({ name }) => name === "forge-started"),
].filter((beast, i, all) => all.indexOf(beast) === i);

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

/** The CPU time to check and run one well-behaved submission, with a margin for a busy machine. */
const ORDINARY_MS = 10_000;
/** A run that exceeds its CPU limit is retried once. */
const ATTEMPTS = 2;

test("runaway submissions use no more CPU time than their limits allow", async () => {
  const runaways = beasts("slow");
  expect(runaways.length).toBeGreaterThanOrEqual(5);
  // Avoids the strict sandbox, where the CPU time of a process that the kernel kills isn't reported to the parent.
  const alone = ["--sandbox", "process", "--jobs", "1"];
  const without = await cpuMsOf(() => classWith([]).grade("grades", ...FEW, ...alone));
  const all = classWith(runaways);
  const withThem = await cpuMsOf(() => all.grade("grades", ...FEW, ...alone));
  process.stdout.write(`CPU: ${without} ms without ${runaways.length} runaways, ${withThem} ms with them\n`);
  expect(withThem - without).toBeLessThan(runaways.length * (ATTEMPTS * RUN_CPU_LIMIT_MS + ORDINARY_MS));
  // A sanity check of the measurement: the CPU limit must have stopped at least one of them.
  expect(withThem - without).toBeGreaterThan(ATTEMPTS * RUN_CPU_LIMIT_MS);
  const costs = new Map(all.units("grades").map(({ submission, cost }) => [submission, cost.cpuMs]));
  expect(Math.max(...NEIGHBOURS.map((name) => costs.get(name)!))).toBeLessThan(RUN_CPU_LIMIT_MS);
});

/** Returns the CPU time of all processes that `work` starts and waits for, including their descendants, in ms. Linux only. */
async function cpuMsOf(work: () => Promise<{ code: number | null }>): Promise<number> {
  const before = childrenCpuMs();
  expect((await work()).code).toBe(0);
  return childrenCpuMs() - before;
}

/** Adds fields 16 and 17 of /proc/self/stat, which count ticks of 10 ms. Field 2 may contain spaces, so it is cut off first. */
function childrenCpuMs(): number {
  const fields = readFileSync("/proc/self/stat", "utf8")
    .replace(/^.*\) /s, "")
    .split(" ");
  return (Number(fields[13]) + Number(fields[14])) * 10;
}
