import { lab } from "../../course/lab-part";
import { everyTestOf, findScenario, labNames, labPart } from "../../course/registry";
import { parseEdits } from "../../engine/trace/edit";
import { Edits } from "../../engine/trace/edits";
import { walkEventsOf } from "./walks";
import { walkedTest } from "../../course/walks";

test("a walk keeps the name and the snapshots of its test", () => {
  const test = findScenario("2d", "random-faults")!;
  const walked = walkedTest(test, new Edits(parseEdits("g5.1v7")).last("walk"));
  expect(walked).toMatchObject({ lab: "2d", name: test.name, servers: 5, snapshotEvery: test.snapshotEvery });
  expect(walked.body).not.toBe(test.body);
  expect(walkedTest(test, new Edits(parseEdits("r1.1")).last("walk"))).toBe(test);
});

test("a lab part takes `searched` as the old name of `walks`", () => {
  const search = { mayStart: true, mayCrash: false };
  expect(lab({ title: "old", search, searched: { any: 100 } }).walks).toEqual({ any: 100 });
  expect(lab({ title: "both", search, searched: { a: 1 }, walks: { b: 2 } }).walks).toEqual({ a: 1, b: 2 });
  expect(() => lab({ title: "old", searched: { any: 100 } })).toThrow("searched needs a service with a walk");
});

test("every test named in `walks` exists in its lab part", () => {
  const searching = labNames().flatMap((lab) => everyTestOf(lab).filter((test) => walkEventsOf(test) > 0));
  const named = labNames().flatMap((lab) => Object.keys(labPart(lab).walks ?? {}));
  expect(searching.map(({ name }) => name)).toEqual(named);
  expect(named.length).toBeGreaterThanOrEqual(10);
});
