import { findScenario } from "../../course/registry";
import { parseEdits, printEdits } from "../../engine/trace/edit";
import { ASPECTS } from "../../engine/trace/situations";
import { situationsOf } from "../walks/walker";

function planOf(name: string, seed: number, tier: "quick" | "grade" = "grade") {
  const [lab, test] = name.split("/");
  return situationsOf(findScenario(lab, test)!, seed, tier);
}

test.each([1, 2, 3, 2 ** 40])("with the seed %d, even a short plan has the telling combinations", (seed) => {
  const has = (name: string, ...wanted: object[]) =>
    expect(planOf(name, seed).map(({ servers, situation }) => ({ servers, ...situation }))).toEqual(
      expect.arrayContaining(wanted.map((each) => expect.objectContaining(each))),
    );
  const fates = ASPECTS.minority.filter((each) => each !== "down");
  has("2b/random-faults", ...fates.map((minority) => ({ servers: 5, minority, load: "steady" })));
  has("2d/random-faults", ...ASPECTS.network.map((network) => ({ network, minority: "alone", snapshot: "large" })));
  has("2d/random-faults", { past: "conflict", load: "idle", repair: "crashes at saves" });
  has("3a/random-faults", { servers: 1, past: "backlog", end: "power cut" });
  has("3a/random-faults", { network: "ordinary", commands: "large", load: "reads" });
  has("3b/crashes-around-saves", { commands: "large", load: "reads" }, { minority: "alone", snapshot: "large" });
});

test("each situation of Lab 2C has a crash, which is what that part adds", () => {
  const situations = planOf("2c/random-faults", 1).map(({ situation }) => Object.values(situation!).join());
  expect(situations.length).toBeGreaterThanOrEqual(10);
  expect(situations.filter((text) => !/restarts|down|power cut|crashes/.test(text))).toEqual([]);
});

test("a lab part gets only the faults and the work that its README announces", () => {
  const valuesIn = (name: string) =>
    new Set<string>(planOf(name, 1).flatMap(({ situation }) => Object.values(situation!)));
  const unannounced = ["restarts", "down", "power cut", "reads"];
  expect(unannounced.filter((value) => valuesIn("2b/random-faults").has(value))).toEqual([]);
  expect(
    [...unannounced, "kill", "steady", "large"].filter((value) => valuesIn("2a/random-faults").has(value)),
  ).toEqual([]);
});

test("the seed chooses the covering, and the quick tier plays its beginning", () => {
  const grade = planOf("2b/random-faults", 1);
  expect(planOf("2b/random-faults", 2).map(({ situation }) => situation)).not.toEqual(
    grade.map(({ situation }) => situation),
  );
  expect(planOf("2b/random-faults", 1, "quick")).toEqual(grade.slice(0, 1));
});

test("lab parts whose voters change, or that have groups, have no situations", () => {
  expect([...planOf("6a/random-changes", 1), ...planOf("5a/random-faults", 1)]).toEqual([]);
});

test("a token names its situation", () => {
  const [edit] = parseEdits("g5.17v15.lasting4213014");
  const situation = {
    past: "conflict",
    minority: "paused",
    network: "lossy",
    load: "bursts",
    commands: "small",
    snapshot: "large",
    end: "kill",
    repair: "undisturbed",
  };
  expect(edit).toMatchObject({ servers: 5, draw: 17, version: 15, situation });
  expect(printEdits([edit])).toBe("g5.17v15.lasting4213014");
  expect(parseEdits("g5.17v15.lasting42130142")).toMatchObject([{ situation: { repair: "crashes at saves" } }]);
  expect(() => parseEdits("g5.17v15.lasting9213014")).toThrow("its list of faults is damaged");
});
