import fc from "fast-check";
import { anyText } from "../../base/text/any-text.fixture";
import type { Effect } from "./mailbox";
import { decodeEffects } from "./effects";
import { encode } from "./wire";

/** Texts that would end a field if fields had ends: separators, numbers, whole effects. */
const text = fc.oneof(
  anyText({ maxLength: 30 }),
  fc.constantFrom("", "\t", "\n", ";", ":", "-:", "5:", "x\nstate\t1\t1", "state;1;1;", "\ud800", "-:state;9;1;"),
);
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

test("what is written is read again, whatever the texts hold", () => {
  fc.assert(
    fc.property(fc.array(effect, { maxLength: 8 }), (effects) => {
      expect(decodeEffects(effects.map(encode).join(""), "Raft")).toEqual({ effects, fault: undefined });
    }),
    { seed: 1, numRuns: 1_000 },
  );
});

test("no text of a field makes an effect of its own", () => {
  fc.assert(
    fc.property(text, text, (state, snapshot) => {
      const { effects } = decodeEffects(encode(["save", state, snapshot]) + encode(["log", "log", state]), "Raft");
      expect(effects.map(([kind]) => kind)).toEqual(["save", "log"]);
    }),
    { seed: 1 },
  );
});

test("a mangled text is a fault or other effects, and never a throw", () => {
  const mangled = fc
    .tuple(
      fc.array(effect, { minLength: 1, maxLength: 4 }),
      fc.nat(),
      fc.nat({ max: 4 }),
      fc.constantFrom("", "0", "9", ";", ":", "-", "send;", "1e9", "\n", "-1"),
    )
    .map(([effects, at, remove, insert]) => {
      const whole = effects.map(encode).join("");
      const place = at % whole.length;
      return whole.slice(0, place) + insert + whole.slice(place + remove);
    });
  fc.assert(
    fc.property(mangled, (whole) => {
      const { effects, fault } = decodeEffects(whole, "Raft");
      expect(fault === undefined || fault.length > 0).toBe(true);
      // What was let through is written as it was read: no effect holds what its kind doesn't allow.
      expect(decodeEffects(effects.map(encode).join(""), "Raft").effects).toEqual(effects);
    }),
    { seed: 1, numRuns: 5_000 },
  );
});

test.each<[string, string]>([
  ["raise;1;", "are of an unknown kind"],
  ["state;1", "can't be read"],
  ["state;-1;1;", "have a number that is out of range"],
  ["state;9007199254740992;1;", "have a number that is out of range"],
  ["state;1e300;1;", "have a number that is out of range"],
  ["state;NaN;1;", "have a number that is out of range"],
  ["state;1;2;", "have a number that is out of range"],
  ["arm;1;999;", "have a number that is out of range"],
  ["arm;1;2147483647001;", "have a number that is out of range"],
  ["apply;0;1:1", "have a number that is out of range"],
  ["apply;1;1:x", "hold a text that isn't JSON, or is nested more than 100 deep"],
  ["apply;1;3:1\n ", "hold a text that isn't JSON, or is nested more than 100 deep"],
  ['send;1;0;6:Raft.a15:1}\n{"kind":"end"', "hold a text that isn't JSON, or is nested more than 100 deep"],
  ["answer;1;3:1\n\n", "hold a text that isn't JSON, or is nested more than 100 deep"],
  ["apply;1;9:1", "can't be read"],
  ["apply;1;-1:1", "lack a text"],
  ["apply;1;-:", "lack a text"],
  ["log;5:shout1:x", "have an unknown level"],
  ["throw;4:oops1:x0:-:-:", "have an unknown kind of error"],
  ["send;1;0;7:Raft.a\n1:1", "call a method that has no such name"],
  ["send;1;0;9:Raft.\u001b[2J1:1", "call a method that has no such name"],
  ["send;1;0;5:Foo.a1:1", "call a method that has no such name"],
])("%p: its effects %s", (whole, fault) => {
  expect(decodeEffects(whole, "Raft")).toEqual({ effects: [], fault });
});
