/** A made-up class for tests and screenshots of the pages. The grader never imports this file. */
import { defaultLabs } from "../../course/registry";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { uniformInt } from "pure-rand/distribution/uniformInt";
import { xoroshiro128plus } from "pure-rand/generator/xoroshiro128plus";
import type { Grade, LabGrade, TestGrade } from "../result";

/** Unusual but legal folder names. */
export const ODD_NAMES = [
  '=HYPERLINK("http://x")',
  "<script>alert(1)</script>",
  'O\'Brien "Bob" & co',
  "two\nlines",
  "محمد علي",
  "\u202egnp.tfar",
  "x".repeat(240),
  "</title><img src=x onerror=alert(1)>",
];

const CAUSES: readonly (readonly [cause: string, law: string, title: string, source: string])[] = [
  [
    "a server must vote for at most one candidate in a term",
    "one-leader-a-term",
    "At most one leader per term",
    "Raft §5.2",
  ],
  [
    "a server saves its term, vote and log before it sends a message that depends on them",
    "applied-in-order",
    "Entries are applied in order, each once",
    "Raft §5.3",
  ],
  [
    "a leader counts copies only for entries from its own term",
    "applied-in-order",
    "Entries are applied in order, each once",
    "Raft §5.3",
  ],
  [
    "only two messages reset the election timer: one from the current leader, and a vote request that the server grants",
    "demands",
    "A healthy majority elects a leader in time",
    "Raft §5.2",
  ],
  [
    "a follower must remove nothing unless there is a conflict, so a late message can't shorten its log",
    "applied-in-order",
    "Entries are applied in order, each once",
    "Raft §5.3",
  ],
  [
    "if a follower refuses because of its log, nextIndex goes back, and the leader tries again until the logs match",
    "demands",
    "A healthy majority reaches agreement in time",
    "Raft §5.3",
  ],
  [
    "an operation is executed once, no matter how often its clerk retries",
    "linearizable",
    "Histories are linearizable",
    "",
  ],
  [
    "a reply counts only if the server still has the term and the role in which it sent the request",
    "one-leader-a-term",
    "At most one leader per term",
    "Raft §5.2",
  ],
  ["no error escapes from a handler, a timer or a promise", "submission", "A server's code throws no error", ""],
];

class ClassRng {
  private readonly generator: ReturnType<typeof xoroshiro128plus>;

  constructor(seed: number) {
    this.generator = xoroshiro128plus(seed);
  }

  int(low: number, high: number): number {
    return uniformInt(this.generator, low, high);
  }

  chance(percent: number): boolean {
    return this.int(1, 100) <= percent;
  }
}

interface SampleTest {
  scenario: string;
  title: string;
  points: number;
  /** From 0 (everyone passes) to 100. */
  hardness: number;
  cause: number;
}

/** Returns the lab part's real tests, with points that add up to 100. */
function testsOf(lab: string, rng: ClassRng): SampleTest[] {
  const folder = join(__dirname, "..", "..", "..", "labs", lab, "scenarios");
  const names = readdirSync(folder).map((file) => file.replace(/\.ts$/, ""));
  return names.map((scenario, i) => ({
    scenario,
    title: scenario.replaceAll("-", " "),
    points: Math.floor((100 * (i + 1)) / names.length) - Math.floor((100 * i) / names.length),
    hardness: i === 0 ? 0 : i === 1 ? 100 : rng.int(5, 70),
    cause: rng.int(0, CAUSES.length - 1),
  }));
}

/**
 * Returns `count` grades of every kind: correct, buggy, unfinished, rejected and ungraded. The seed determines them.
 */
export function sampleGrades(count: number, seed = 1): Grade[] {
  const rng = new ClassRng(seed);
  const planned = defaultLabs().map((lab) => ({ lab, tests: testsOf(lab, rng) }));
  return Array.from({ length: count }, (_, i) => gradeOf(nameOf(i), planned, rng));
}

function nameOf(i: number): string {
  return i % 35 === 20 ? ODD_NAMES[Math.floor(i / 35) % ODD_NAMES.length] : `student-${String(i + 1).padStart(3, "0")}`;
}

function gradeOf(submission: string, labs: readonly { lab: string; tests: SampleTest[] }[], rng: ClassRng): Grade {
  const skill = rng.chance(8) ? 101 : rng.int(15, 100);
  const isRejected = rng.chance(3);
  const idleFrom = rng.chance(12) ? rng.int(0, labs.length) : labs.length;
  let share = 1;
  const graded = labs.map(({ lab, tests }, i) => {
    const result = isRejected
      ? makeRejected(lab)
      : share < 0.5
        ? notRun(lab, labs[i - 1].lab)
        : rng.chance(1)
          ? fault(lab)
          : run(lab, tests, i < idleFrom ? skill : -1, rng);
    share = result.status === "graded" ? result.earned / result.points : share;
    return result;
  });
  const notes = rng.chance(20)
    ? ["Of a clone of the handout only the files of its starter/ were taken; its tester was not run."]
    : [];
  return { submission, submissionHash: hashOf(rng), notes, labs: graded };
}

const IDLE = { points: 100, earned: 0, tests: [], problems: [] };

function makeRejected(lab: string): LabGrade {
  const problems = [
    { file: "raft.ts", line: 12, column: 5, text: "error TS2322: Type 'string' is not assignable to type 'number'." },
    { text: "raft.ts exports no class Raft." },
  ];
  return { ...IDLE, lab, status: "rejected", because: "The code has errors, so no test was run.", problems };
}

function notRun(lab: string, needed: string): LabGrade {
  return {
    ...IDLE,
    lab,
    status: "not-run",
    because: `Lab ${needed.toUpperCase()} failed, and this lab part depends on it.`,
  };
}

function fault(lab: string): LabGrade {
  return { ...IDLE, lab, status: "fault", because: "the child ended by SIGKILL three times" };
}

function run(lab: string, tests: readonly SampleTest[], skill: number, rng: ClassRng): LabGrade {
  const graded = tests.map((test) => testGrade(lab, test, skill, rng));
  return {
    lab,
    status: "graded",
    points: 100,
    earned: graded.reduce((sum, { earned }) => sum + earned, 0),
    deductions: [],
    problems: [],
    tests: graded,
  };
}

function testGrade(lab: string, test: SampleTest, skill: number, rng: ClassRng): TestGrade {
  const { scenario, title, points, hardness } = test;
  const isPassed =
    skill > 100 || (skill >= 0 && hardness < 100 && skill + rng.int(-12, 12) >= hardness) || hardness === 0;
  const common = { scenario, title, points, seedsPlanned: 20, hash: hashOf(rng) };
  if (skill < 0) return { ...common, verdict: "not-started", earned: 0, seedsRun: 1, seedsPassed: 0 };
  if (isPassed) return { ...common, verdict: "pass", earned: points, seedsRun: 20, seedsPassed: 20 };
  if (rng.int(1, 2_000) === 1)
    return {
      ...common,
      verdict: "unknown",
      earned: 0,
      seedsRun: 20,
      seedsPassed: 19,
      reason: "it took 5 s of CPU once, and not again",
    };
  const seedsPassed = rng.int(0, 12);
  const failure = failureOf(lab, test, seedsPassed + 1, rng);
  return { ...common, verdict: "fail", earned: 0, seedsRun: seedsPassed + 1, seedsPassed, failure };
}

function failureOf(
  lab: string,
  { scenario, cause: usual }: SampleTest,
  number: number,
  rng: ClassRng,
): TestGrade["failure"] {
  const [cause, law, title, source] = CAUSES[rng.chance(70) ? usual : rng.int(0, CAUSES.length - 1)];
  const seed = number <= 5 ? number : rng.int(1_000_000_000, 4_000_000_000);
  const token = `${lab}/${scenario}/${seed}`;
  const violation = {
    law,
    title,
    source,
    n: 6,
    atUs: 1_204_000,
    servers: [0, 2],
    what: "S0 and S2 both lead in term 3.",
    expected: "one leader",
    got: "S0, S2",
    often: "",
    frames: [],
  };
  const clarity = cause === title ? "clue" : "cause";
  return { token, violation, cause, clarity, outline: "", message: messageOf(token, title, source) };
}

function messageOf(token: string, title: string, source: string): string {
  return `${title}${source === "" ? "" : ` (${source})`}
    at 1.204 s, S0 and S2

  S0 and S2 both lead in term 3.
    expected  one leader
    got       S0 <term 3>, S2 <term 3>

  Last events:
    1.001 s  S0 → S1  RequestVote term 3
    1.002 s  S1 → S0  granted
    1.104 s  S2 → S1  RequestVote term 3
    1.105 s  S1 → S2  granted

  What the servers printed:
    0.512 s  S1: </pre><script>alert(1)</script>

  Often: a vote that isn't kept in its term.

  Replay:    npx raftlab replay ${token}`;
}

function hashOf(rng: ClassRng): string {
  return Array.from({ length: 8 }, () => rng.int(0, 0xffffffff).toString(16).padStart(8, "0")).join("");
}
