import { labsForTitle } from "./title";

const COURSE = ["2a", "2b", "2c", "3a", "3b"];

test.each([
  ["Lab 2B", "2b"],
  ["CS 425: Raft Lab 2 (Part A), elections", "2a"],
  ["Lab 2A-2C", "2a,2b,2c"],
  ["Labs 2A through 2C", "2a,2b,2c"],
  ["Assignment 3: Lab 2B (due 5pm)", "2b"],
  ["Lab 2: Raft", "2a,2b,2c"],
  ["Lab 2D", "2d"],
])("%s is for %s", (title, labs) => {
  expect(labsForTitle(title, {}, COURSE).join()).toBe(labs);
});

test.each(["Elections", "Lab 1", "Lab 2: Elections", "Lab 2, Part 1", "Quiz 2A"])("%s needs --labs", (title) => {
  expect(() => labsForTitle(title, {}, COURSE)).toThrow("Name them with --labs");
  expect(labsForTitle(title, { labs: ["2a"] }, COURSE)).toEqual(["2a"]);
});

test.each([
  "Lab 2B (builds on 2A)",
  "Lab 2A and 2B",
  "Lab 2B, after Lab 1",
  "Lab 2A-2B, but not 2C",
  "Lab 2 and Lab 3",
])("%s names several, so --labs chooses among them", (title) => {
  for (const course of [COURSE, ["2a"]]) expect(() => labsForTitle(title, {}, course)).toThrow("Name them with --labs");
  expect(labsForTitle(title, { labs: ["2b"] }, COURSE)).toEqual(["2b"]);
});

test("a course with one lab part needs no title", () => {
  expect(labsForTitle("Elections", {}, ["2a"])).toEqual(["2a"]);
});

test.each([
  ["Lab 2B", "2a"],
  ["Lab 2B", "2a,2b"],
  ["Lab 2A-2B", "2a"],
  ["Lab 3", "2a"],
])("%s contradicts --labs %s, unless the instructor confirms it", (title, typed) => {
  const labs = typed.split(",");
  expect(() => labsForTitle(title, { labs }, COURSE)).toThrow("Correct --labs");
  expect(labsForTitle(title, { labs, gradebookColumn: title }, COURSE)).toEqual(labs);
});

test("a protocol's own part may be added", () => {
  expect(labsForTitle("Lab 3A", { labs: ["px-1", "3a"] }, COURSE)).toEqual(["px-1", "3a"]);
});
