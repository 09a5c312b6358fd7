import { law } from "../course/lab-law";
import { DEMAND_NAMES } from "../engine/trace/event";
import { lawsOf, protocols } from "../protocols/protocols";
import { checksOfKind, classifyCheck } from "./check-kinds";
import { demands } from "./demands";
import { keyValueLaw } from "./key-value-law";
import { laws } from "./laws";

test("every law of the kit says what kind it is", () => {
  const all = protocols
    .flatMap((protocol) => lawsOf(protocol, [keyValueLaw]))
    .filter(({ name }) => name !== demands.name);
  expect(all.filter(({ kind }) => kind === undefined).map(({ name }) => name)).toEqual([]);
});

test.each([
  ["one-leader-a-term", "wrong result"],
  ["same-command-same-index", "wrong result"],
  ["linearizable", "wrong result"],
  ["submission", "wrong result"],
  ["committed-by-a-majority", "other"],
  ["budget", "other"],
  ["calm", "other"],
  ["state-size", "other"],
])("%s is of the kind %s", (name, kind) => {
  expect(classifyCheck(name, [...laws, keyValueLaw]).kind).toBe(kind);
});

test("the deadlines are the demands that wait for progress", () => {
  expect(checksOfKind("deadline", laws)).toEqual(["leader", "agreement", "operation", "recovery"]);
});

test("a course's law counts as a wrong result, unless it says otherwise", () => {
  const own = [law("Soon", { isSafety: false }, () => ({})), law("Probably", { kind: "other" }, () => ({}))];
  expect(own.map(({ name }) => classifyCheck(name, own).kind)).toEqual(["wrong result", "other"]);
  expect(() => law("Odd", { kind: "guess" as "other" }, () => ({}))).toThrow(
    'one of "wrong result", "deadline", "other"',
  );
});

test.each([
  ["same-command-same-index", true],
  ["one-leader-a-term", true],
  ["no-commit-without-majority", true],
  ["submission", true],
  ["agreement", false],
  ["traffic", false],
  ["own", false],
  ["budget", false],
  ["shows-its-point", false],
])("%s is about safety: %s", (name, isSafety) => {
  expect(classifyCheck(name, laws).isSafety).toBe(isSafety);
});

test("a lab's law is about safety unless it says otherwise", () => {
  const own = [law("Never", {}, () => ({})), law("Soon", { isSafety: false }, () => ({}))];
  expect(own.map(({ name }) => classifyCheck(name, own).isSafety)).toEqual([true, false]);
});

test("a demand is about safety only if it forbids a wrong result, not if it limits time, messages or sizes", () => {
  expect([...DEMAND_NAMES, "unheard-of"].filter((name) => classifyCheck(name, laws).isSafety)).toEqual([
    "no-leader-without-majority",
    "no-commit-without-majority",
    "index-of-start",
    "no-answer-without-majority",
  ]);
});
