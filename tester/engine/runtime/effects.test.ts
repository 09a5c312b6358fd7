import * as fc from "fast-check";
import { anyText } from "../../base/text/any-text.fixture";
import { misuse, type Effect } from "./mailbox";
import { EffectChecker } from "./effects";

const text = fc.oneof(anyText({ maxLength: 30 }), fc.constantFrom("", "\t", "\n", '"],["state",9,true]', "\ud800"));
const json = text.map((each) => JSON.stringify(each));
const index = fc.integer({ min: 1, max: Number.MAX_SAFE_INTEGER });
const term = fc.nat();

const effect: fc.Arbitrary<Effect> = fc.oneof(
  fc.tuple(fc.constant("send" as const), index, fc.nat({ max: 6 }), fc.constant("Raft.requestVote"), json),
  fc.tuple(fc.constant("answer" as const), index, json),
  fc.tuple(fc.constant("arm" as const), index, fc.integer({ min: 1_000, max: 2_147_483_647_000 })),
  fc.tuple(fc.constant("disarm" as const), index),
  fc.tuple(fc.constant("save" as const), text, fc.option(text, { nil: undefined })),
  fc.tuple(fc.constant("apply" as const), index, json),
  fc.tuple(fc.constant("applySnapshot" as const), index, term, text),
  fc.tuple(fc.constant("started" as const), fc.integer({ min: -1 }), fc.integer({ min: -1 }), fc.boolean()),
  fc.tuple(fc.constant("state" as const), term, fc.boolean()),
  fc.tuple(fc.constant("log" as const), fc.constantFrom("log" as const, "error" as const), text),
  fc.tuple(
    fc.constant("throw" as const),
    fc.constantFrom("throw" as const, "misuse" as const),
    text,
    text,
    fc.constant(undefined),
    fc.constant(undefined),
  ),
  fc.tuple(fc.constant("done" as const), index, fc.option(text, { nil: undefined })),
);

function checkEffects(raw: readonly unknown[]): Effect[] {
  return new EffectChecker("Raft").check(raw, raw.length);
}

test("valid effects are copied whatever their strings contain, even after a JSON round trip", async () => {
  await fc.assert(
    fc.property(fc.array(effect, { maxLength: 8 }), (effects) => {
      expect(checkEffects(effects)).toEqual(effects);
      expect(checkEffects(effects).some((copy, i) => copy === effects[i])).toBe(false);
      expect(checkEffects(JSON.parse(JSON.stringify(effects)) as unknown[])).toEqual(effects);
    }),
    { seed: 1, numRuns: 500 },
  );
});

test("an object in any field is rejected without running its code", async () => {
  const hostile = new Proxy({}, { get: () => expect("a trap").toBe("never run") });
  await fc.assert(
    fc.property(effect, fc.nat(), (valid, at) => {
      const spoiled = valid.map((field, i) => (i === at % valid.length ? hostile : field));
      expect(checkEffects([spoiled])).toEqual([
        misuse(expect.stringMatching(/^its requests to the tester /) as string),
      ]);
    }),
    { seed: 1, numRuns: 500 },
  );
});

const NO_JSON = "contain invalid JSON, or JSON nested more than 100 levels deep";
const OUT_OF_RANGE = "have a number that is out of range";

test.each<[unknown, string]>([
  [["raise", 1], "are of an unknown kind"],
  ["state", "can't be read"],
  [["state", 1], "are missing a boolean"],
  [["state", 1, 1], "are missing a boolean"],
  [["state", -1, true], OUT_OF_RANGE],
  [["state", "1", true], OUT_OF_RANGE],
  [["state", 2 ** 53, true], OUT_OF_RANGE],
  [["state", NaN, true], OUT_OF_RANGE],
  [["arm", 1, 999], OUT_OF_RANGE],
  [["arm", 1, 2_147_483_647_001], OUT_OF_RANGE],
  [["apply", 0, "1"], OUT_OF_RANGE],
  [["apply", 1, "x"], NO_JSON],
  [["apply", 1, "1\n "], NO_JSON],
  [["send", 1, 0, "Raft.a", '1}\n{"kind":"end"'], NO_JSON],
  [["answer", 1, "1\n\n"], NO_JSON],
  [["apply", 1, 1], "are missing a string"],
  [["apply", 1, undefined], "are missing a string"],
  [["log", "shout", "x"], "have an unknown level"],
  [["throw", "oops", "x", ""], "have an unknown kind of error"],
  [["send", 1, 0, "Raft.a\n", "1"], "call a method with an invalid name"],
  [["send", 1, 0, "Raft.\u001b[2J", "1"], "call a method with an invalid name"],
  [["send", 1, 0, "Foo.a", "1"], "call a method with an invalid name"],
])("%j: its requests to the tester %s", (raw, fault) => {
  expect(checkEffects([raw])).toEqual([misuse(`its requests to the tester ${fault}`)]);
});

test("the list of effects is cut off when their total size exceeds the limit", () => {
  const save = ["save", "x".repeat(50 * 1024 * 1024), undefined];
  const effects = new EffectChecker("Raft").check([save, save, save], 3);
  expect(effects.slice(2)).toEqual([misuse("its requests to the tester are too large")]);
});

test("a frozen context's JSON may have many brackets, but no deeper nesting than any other", () => {
  const check = (json: string) => new EffectChecker("Raft", undefined, true).check([["apply", 1, json]], 1);
  const nested = (pairs: number): string => `${'[{"a":'.repeat(pairs)}1${"}]".repeat(pairs)}`;
  for (const json of [nested(50), `[${"{},".repeat(200)}1]`]) expect(check(json)).toEqual([["apply", 1, json]]);
  expect(check(`[${nested(50)}]`)).toEqual([misuse(`its requests to the tester ${NO_JSON}`)]);
});
