import { defaultLabs } from "../../../tester/course/registry";
import { ALL_RULES } from "../../programs/unwitnessed-rules";
import { allMutants } from "../../programs/bank";
import { rulesBrokenBy } from "../../programs/also-broken";
import { dealt, inOrderOfUse } from "./deal";
import { rulesTaught } from "./pool";

const student = (login: string) => ({ login, name: "", id: "", section: "" });
const KEY = Buffer.from("a key");
const BUGS = ["a", "b", "c", "d", "e"];
const CLASS = Array.from({ length: 12 }, (_, i) => student(`s${i}`));

test("no bug is assigned again until all others have been", () => {
  const bugs = dealt(CLASS, BUGS, KEY);
  expect(new Set(bugs.slice(0, 5)).size).toBe(5);
  expect(new Set(bugs.slice(5, 10)).size).toBe(5);
});

test("appending students keeps existing bug assignments, but a new salt changes them", () => {
  expect(dealt([...CLASS, student("new")], BUGS, KEY).slice(0, -1)).toEqual(dealt(CLASS, BUGS, KEY));
  expect(dealt(CLASS, BUGS, Buffer.from("another key"))).not.toEqual(dealt(CLASS, BUGS, KEY));
});

test("students who are added later get the same bugs as if they had been there from the start", () => {
  const all = dealt(CLASS, BUGS, KEY);
  const had = (bug: string): number => all.slice(0, 7).filter((each) => each === bug).length;
  expect(dealt(CLASS.slice(7), BUGS, KEY, had)).toEqual(all.slice(7));
});

test("a hunt tries unused bugs first, in an order that the salt decides", () => {
  const names = (key: Buffer) =>
    inOrderOfUse(
      BUGS.map((name) => ({ name })),
      key,
      ({ name }) => Number(name === "a"),
    ).map(({ name }) => name);
  expect(names(KEY).at(-1)).toBe("a");
  expect(names(Buffer.from("another key"))).not.toEqual(names(KEY));
});

test("every accepted answer is a known rule, and the planted one comes first", () => {
  for (const mutant of allMutants) {
    const rules = rulesBrokenBy(mutant);
    expect(rules[0]).toBe(mutant.rule);
    expect(rules.filter((rule) => !(rule in ALL_RULES))).toEqual([]);
  }
});

test("a lab part's rules include those of earlier parts", () => {
  const [first, second] = defaultLabs().map((lab) => rulesTaught(lab));
  expect([...first].every((rule) => second.has(rule))).toBe(true);
  expect(second.size).toBeGreaterThan(first.size);
});
