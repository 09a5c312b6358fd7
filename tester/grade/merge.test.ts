import { mergeGrades, shardOf, type ShardGrades } from "./merge";
import { FAILED_TEST, gradeOf, gradeWith, labWith, LOST_TEST, provenanceWith } from "./grade.fixture";
import type { Provenance } from "./provenance";

const CLASS = ["ada", "ben"];
const shareOf = (folder: string, name: string, changes: Partial<Provenance> = {}): ShardGrades => ({
  folder,
  grades: [gradeOf(name)],
  provenance: provenanceWith(CLASS, { shard: folder, ...changes }),
});
const LABS = provenanceWith([]).labs;

test("every submission is in one shard", () => {
  const all = ["a", "b", "c", "d", "e", "f", "g"];
  const shards = [1, 2, 3].map((number) => shardOf(all, { number, of: 3 }));
  expect(shards.flat().sort()).toEqual(all);
  expect(shards.map(({ length }) => length)).toEqual([3, 2, 2]);
});

test("shards are merged in name order, as if the class had been graded in one run", () => {
  const merged = mergeGrades([shareOf("2/2", "ben"), shareOf("1/2", "ada"), shareOf("1/2", "ada")]);
  expect(merged).toEqual({
    grades: CLASS.map((name) => gradeOf(name)),
    provenance: provenanceWith(CLASS),
    missing: [],
  });
});

test("shards must agree on the Go version, and a shard without Go is compatible with any", () => {
  const withGo = (go: string) => ({ kit: { ...provenanceWith([]).kit, go } });
  const plain = shareOf("g1", "ada");
  const older = shareOf("g2", "ben", withGo("go1.25.1"));
  expect(mergeGrades([plain, older])).toMatchObject({ provenance: withGo("go1.25.1") });
  expect(mergeGrades([plain, older, shareOf("g3", "ben", withGo("go1.26.3"))])).toEqual({
    conflict: expect.stringContaining(
      "g3 can't be merged with g2: it was graded with a different version of Go (go1.25.1 vs. go1.26.3). Run grade again",
    ),
  });
});

test("a student whom only one shard has matched isn't absent", () => {
  const [kim, lou] = ["kim", "lou"].map((login) => ({ name: "", id: "", login, section: "" }));
  const matched = { ...shareOf("2/2", "ben"), grades: [{ ...gradeOf("ben"), students: [kim] }], absent: [lou] };
  expect(mergeGrades([{ ...shareOf("1/2", "ada"), absent: [kim, lou] }, matched])).toMatchObject({ absent: [lou] });
});

test("a ledger row comes from the shard that has its submission", () => {
  const rows = (...states: ("graded" | "open")[]) =>
    states.map((state, i) => ({ entry: `${CLASS[i]}.zip`, submission: CLASS[i], state, reason: "" }));
  const first = { ...shareOf("1/2", "ada"), ledger: rows("graded", "open") };
  const second = { ...shareOf("2/2", "ben"), ledger: rows("open", "graded") };
  expect(mergeGrades([first, second])).toMatchObject({ ledger: rows("graded", "graded") });
  expect(mergeGrades([first])).toMatchObject({ ledger: first.ledger });
});

test("reports students who are in no shard", () => {
  expect(mergeGrades([shareOf("2/2", "ben")])).toMatchObject({ missing: ["ada"] });
});

test("grades that differ only in a counterexample are no conflict", () => {
  const failure = { ...FAILED_TEST.failure!, counterexample: { token: "a token", story: [] } };
  const shares = [{ ...FAILED_TEST, failure }, FAILED_TEST].map((test, i) => ({
    ...shareOf(`g${i}`, "ada"),
    grades: [gradeOf("ada", [labWith([test])])],
  }));
  expect(mergeGrades(shares)).not.toHaveProperty("conflict");
});

test("two grades of one submission are a conflict, and nothing is chosen", () => {
  const other = { ...shareOf("g2", "ada"), grades: [gradeOf("ada", [labWith([LOST_TEST])])] };
  const merged = mergeGrades([shareOf("g1", "ada"), other]);
  expect(merged).toEqual({ conflict: expect.stringMatching(/^g1 and g2 have different grades for ada:/) });
});

test.each<[string, Partial<Provenance>, RegExp]>([
  [
    "kit",
    { kit: { version: "2", hash: "k2", nodeMajor: 20, labs: {}, explanations: "" } },
    /a different version of raftlab \(1 \(k1\) vs. 2 \(k2\)\)\. Run/,
  ],
  [
    "Node major",
    { kit: { version: "1", hash: "k1", nodeMajor: 22, labs: {}, explanations: "" } },
    /a different major version of Node \(20 vs. 22\)\. Run/,
  ],
  ["salt", { salt: "1234" }, /a different salt/],
  ["salt, where one had none", { salt: undefined }, /a different salt \(.* vs. none\)\. Run/],
  ["labs", { labs: [...LABS, { ...LABS[0], lab: "2b" }] }, /different labs \(2a vs. 2a, 2b\)\. Run/],
  ["seeds", { labs: [{ ...LABS[0], seeds: 12 }] }, /number of seeds \(2a: 100 vs. 2a: 12\)\. Run/],
  ["points", { labs: [{ ...LABS[0], points: 30 }] }, /points \(2a: 20 vs. 2a: 30\)\. Run/],
  [
    "rule",
    { labs: [{ ...LABS[0], credit: "all", safetyCap: 80 }] },
    /points \(deductions vs. cap 80, credit all\)\. Run/,
  ],
  [
    "files",
    {
      submissions: [
        { name: "ada", hash: "c0ffee" },
        { name: "ben", hash: "f00d" },
      ],
    },
    /different files for ben\. Run/,
  ],
  [
    "dialect",
    {
      submissions: [
        { name: "ada", hash: "c0ffee" },
        { name: "ben", hash: "c0ffee", dialect: "raft-by-threes" },
      ],
    },
    /a different dialect for ben\. Run/,
  ],
  ["bug hunt", { hunt: "ab12" }, /a different bug hunt \(none vs. ab12\)\. Run/],
  ["class", { submissions: [{ name: "ada", hash: "c0ffee" }] }, /a class without ben\. Run/],
])("shards with a different %s can't be merged", (_what, changes, sentence) => {
  expect(mergeGrades([shareOf("g1", "ada"), shareOf("g2", "ben", changes)])).toEqual({
    conflict: expect.stringMatching(sentence),
  });
});

describe("shards without provenance", () => {
  const [ada, ben] = CLASS.map((name) => ({ folder: `old-${name}`, grades: [gradeOf(name)] }));

  test("are merged without inventing provenance", () => {
    expect(mergeGrades([ben, ada])).toEqual({ grades: CLASS.map((name) => gradeOf(name)), missing: [] });
  });

  test("can't be merged with a shard that has provenance", () => {
    const conflict = expect.stringContaining("it was graded with a different version of raftlab. Run");
    expect(mergeGrades([ada, shareOf("new", "ben")])).toEqual({ conflict });
    expect(mergeGrades([shareOf("new", "ben"), ada])).toEqual({ conflict });
  });
});

test("a student can't have both a submission and an adjustment for submitting nothing", () => {
  const students = [{ name: "Ann", id: "", login: "ann", section: "" }];
  const grades = [
    gradeWith([], { submission: "no-submission-ann", students, isAbsent: true }),
    gradeWith([], { submission: "work", students }),
  ];
  const shares = grades.map((grade, i) => ({ folder: `shard-${i}`, grades: [grade] }));
  expect(mergeGrades(shares)).toEqual({ conflict: expect.stringContaining("also has a submission") });
});
