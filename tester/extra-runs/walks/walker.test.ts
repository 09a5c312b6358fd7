import { walkEventsOf } from "../../course/scenario";
import { everyTestOf, findScenario, inScope, labNames, labPart } from "../../course/registry";
import { parseEdits } from "../../engine/trace/edit";
import { Edits } from "../../engine/trace/edits";
import { drawWalk, situationsOf } from "./walker";
import { withWalk } from "./plan";
import { randomnessOf } from "../../engine/sim/random";
import { DIMENSIONS } from "../../engine/trace/dimensions";

test("a walk keeps the name and the snapshots of its test", () => {
  const test = findScenario("2d", "random-faults")!;
  const walked = withWalk(test, new Edits(parseEdits("g5.1v7")).last("walk"));
  expect(walked).toMatchObject({ lab: "2d", name: test.name, servers: 5, snapshotEvery: test.snapshotEvery });
  expect(walked.body).not.toBe(test.body);
  expect(withWalk(test, new Edits(parseEdits("r1.1")).last("walk"))).toBe(test);
});

test("every test named in `walks` exists in its lab part", () => {
  const searching = labNames().flatMap((lab) => everyTestOf(lab).filter((test) => walkEventsOf(test) > 0));
  const named = labNames().flatMap((lab) => Object.keys(labPart(lab).walks ?? {}));
  expect(searching.map(({ name }) => name)).toEqual(named);
  expect(named.length).toBeGreaterThanOrEqual(10);
});

function drawnIn(lab: string) {
  const rng = randomnessOf(1).stream("search");
  return Array.from({ length: 2_000 }, () => drawWalk(findScenario(lab, "random-faults")!, rng));
}

test("walks are drawn in every dimension, from small sizes up to the end of its range", () => {
  const extents = ["2c", "3a"].flatMap(drawnIn).flatMap(({ extent }) => extent ?? []);
  for (const [name, { end }] of Object.entries(DIMENSIONS)) {
    const sizes = extents.filter(({ dimension }) => dimension === name).map(({ size }) => size);
    expect(Math.min(...sizes)).toBeLessThanOrEqual(end / 8);
    expect(Math.max(...sizes)).toBeGreaterThan(end / 2);
    expect(Math.max(...sizes)).toBeLessThanOrEqual(end);
    expect(() => parseEdits(`g3.1v8.${name}${end + 1}`)).toThrow("isn't an edit");
  }
});

test("the scope go-labs plays no large walk and no situation", () => {
  expect(inScope("go-labs", () => drawnIn("2c").filter(({ extent }) => extent))).toEqual([]);
  expect(inScope("go-labs", () => situationsOf(findScenario("2c", "random-faults")!, 1, "grade"))).toEqual([]);
});
