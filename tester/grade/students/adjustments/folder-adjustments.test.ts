/** Tests which adjustments count when a table, another folder and shards all have some. */
import { join } from "node:path";
import { FAULT_LAB, gradeOf } from "../../grade.fixture";
import { noListener } from "../../listener";
import { applyAdjustments, type Adjustments } from "./adjustments-file";
import { ClassList } from "./class-list";
import { folderWith } from "../../folder/files.fixture";
import { collectAdjustments, reportUnusedAdjustments, mergeShardAdjustments, type Shard } from "./folder-adjustments";
import { AssignmentCheck } from "../../folder/one-assignment";
import type { Adjustment } from "../../../score/corrections";

type Points = Record<string, number>;

const LIST = new ClassList(["ada", "bob", "cy"].map((submission) => ({ submission, students: [] })));
const MEMORY = { choices: {}, sources: {}, firstParts: ["2a"] };

let said: string[];
const hear = (sentence: string): void => void said.push(sentence);
const listener = { ...noListener, note: hear, result: hear };
beforeEach(() => void (said = []));

const bonus = (points: number): Adjustment[] => [{ kind: "add", points, reason: "Bonus" }];
const adding = (all: Points): Adjustments => new Map(Object.entries(all).map(([name, each]) => [name, bonus(each)]));

function folderAdding(table?: Points): string {
  const rows = Object.entries(table ?? {}).map(([name, points]) => `${name},${points},Bonus\n`);
  return folderWith(table && { "adjustments.csv": `student,add,reason\n${rows.join("")}` });
}

describe("a folder", () => {
  function combineAdjustments(
    { table, carried, shards }: { table?: Points; carried?: Points; shards?: Points },
    lab = "2a",
  ) {
    const memory = { ...MEMORY, carried: carried && adding(carried) };
    const check = new AssignmentCheck("out", { before: undefined, memory }, [lab]);
    return collectAdjustments(
      { out: folderAdding(table), memory, ...(shards && { fromShards: adding(shards) }) },
      LIST,
      check,
      listener,
    );
  }

  test("has no adjustments at first", () => {
    expect([combineAdjustments({}).adjustments.size, said]).toEqual([0, []]);
  });

  test("stops carrying the adjustments that its table replaces", () => {
    expect(combineAdjustments({ table: { ada: 9, bob: 2 }, carried: { ada: 1, bob: 2, cy: 3 } })).toEqual({
      adjustments: adding({ ada: 9, bob: 2, cy: 3 }),
      memory: {
        ...MEMORY,
        carried: adding({ cy: 3 }),
        fitted: new Map([
          ["ada", []],
          ["bob", []],
        ]),
      },
    });
    expect(said.slice(-2)).toEqual([
      'Adjustments are carried over from another folder for "cy".',
      `The table replaces another folder's adjustments for "ada".`,
    ]);
  });

  test("gives another assignment only the adjustments of its shards", () => {
    expect(() => combineAdjustments({ table: { ada: 1 } }, "2b")).toThrow("adjustments.csv out of this one");
    expect(() => combineAdjustments({ carried: { ada: 1 } }, "2b")).toThrow("--forget adjustments");
    expect(combineAdjustments({ carried: { ada: 1 }, shards: { bob: 2 } }, "2b").adjustments).toEqual(
      adding({ bob: 2 }),
    );
  });
});

describe("shards", () => {
  /** Returns a shard that graded the submissions in `stored`, with those adjustments. */
  function shardOf(stored: Points | undefined, table?: Points): Shard {
    const grades =
      stored &&
      applyAdjustments(
        Object.keys(stored).map((name) => gradeOf(name)),
        adding(stored),
      );
    const before = grades && { format: "raftlab/grades/1" as const, grades };
    return { folder: folderAdding(table), before, memory: undefined, written: new Map(), isOfSubmission: () => false };
  }
  const merged = (...shards: Shard[]): Adjustments => mergeShardAdjustments(shards, LIST, listener);

  test("without a table keep their stored adjustments", () => {
    expect([merged(shardOf({ ada: 1 }), shardOf(undefined)), said]).toEqual([adding({ ada: 1 }), []]);
  });

  test("with a table have its rows and what they carry", () => {
    const memory = { ...MEMORY, carried: adding({ ada: 1, bob: 2 }) };
    expect(merged({ ...shardOf({ ada: 1, bob: 2, cy: 3 }, { ada: 9 }), memory })).toEqual(adding({ ada: 9, bob: 2 }));
  });

  test("that disagree yield to the submission's own, or else to the last", () => {
    const shards = [shardOf({ ada: 0 }, { ada: 1, cy: 1 }), shardOf({ bob: 0 }, { ada: 2, cy: 2 })];
    expect(merged(...shards)).toEqual(adding({ ada: 1, cy: 2 }));
    expect(said).toEqual([expect.stringContaining('them: "cy".'), expect.stringContaining('them: "ada".')]);
  });

  test("keep their stored adjustments if only the roster knows a name in the table", () => {
    expect(merged(shardOf({ ada: 1 }, { countess: 9 }))).toEqual(adding({ ada: 1 }));
    expect(said).toEqual([expect.stringContaining("keeps the adjustments that it was graded with")]);
  });

  test("don't take an error in the kit for a bad table", () => {
    const broken = new ClassList([]);
    broken.forAdjustments = () => {
      throw new TypeError("a bug");
    };
    expect(() => mergeShardAdjustments([shardOf({}, { ada: 1 })], broken, listener)).toThrow("a bug");
  });

  test("may hold their roster", () => {
    const folder = folderWith({ "class.csv": "login\nada\n" });
    merged({ ...shardOf({}), folder, memory: { ...MEMORY, choices: { roster: join(folder, "class.csv") } } });
    expect(said).toEqual([]);
  });
});

test("an adjustment is reported if it reaches no student's total", () => {
  const settled = { name: "", id: "", login: "", section: "" };
  const unsettled = { ...settled, submissions: 2 };
  const grades = [
    gradeOf("ada"),
    gradeOf("bob", [FAULT_LAB]),
    { ...gradeOf("cy"), students: [unsettled] },
    { ...gradeOf("team"), students: [settled, unsettled] },
  ];
  reportUnusedAdjustments(adding({ ada: 1, bob: 1, cy: 1, team: 1, gone: 1 }), grades, listener);
  expect(said).toEqual([
    expect.stringMatching(/no grade yet: "bob", "cy", "team"\.$/),
    expect.stringContaining('no longer in the class: "gone".'),
  ]);
});
