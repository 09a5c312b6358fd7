import { law } from "../course/lab-law";
import { lawsOf, protocols } from "../protocols/protocols";
import { checksOfKind, kindOfCheck } from "./check-kinds";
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
  expect(kindOfCheck(name, [...laws, keyValueLaw])).toBe(kind);
});

test("the deadlines are the demands that wait for progress", () => {
  expect(checksOfKind("deadline", laws)).toEqual(["leader", "agreement", "operation", "recovery"]);
});

test("a course's law counts as a wrong result, unless it says otherwise", () => {
  const own = [law("Soon", { isSafety: false }, () => ({})), law("Probably", { kind: "other" }, () => ({}))];
  expect(own.map(({ name }) => kindOfCheck(name, own))).toEqual(["wrong result", "other"]);
  expect(() => law("Odd", { kind: "guess" as "other" }, () => ({}))).toThrow(
    'one of "wrong result", "deadline", "other"',
  );
});
