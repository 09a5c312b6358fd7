import { WRONG, type Automaton } from "./automaton";
import { keyValue, keyValueHints, keyValueStoreHints } from "./key-value";
import type { RegisterInput, RegisterOutput } from "./model-operations";
import { makeOperation, partOf, times, type SampleOperation } from "./operations.fixture";
import { registerHints } from "./register";
import { Transitions } from "./transitions";

/** Returns the state after some operations, of which only the last may be wrong. */
const after = (automaton: Automaton, ...order: number[]): number =>
  order.reduce((state, i) => automaton.next(state, i), 0);

describe("a key with values of several types", () => {
  const OPERATIONS = [
    makeOperation("get", "$", 0, 1),
    makeOperation("get", "", 0),
    makeOperation("put", "$x", 0, 1),
    makeOperation("put", "1", 0, 1),
    makeOperation("append", "y", 0, 1),
    makeOperation("append", "y", 0),
  ];
  const [EMPTY, UNKNOWN, TEXT, NUMBER, APPEND, PENDING] = OPERATIONS.keys();
  const automaton = (): Automaton => keyValueStoreHints("$", false).automaton!(OPERATIONS, "");

  test.each([
    [[EMPTY], true],
    [[TEXT, EMPTY], false],
    [[TEXT, UNKNOWN], true],
    [[TEXT, APPEND], true],
    [[NUMBER, APPEND], false],
    [[PENDING], false],
  ])("the order %j is worth trying: %s", (order, isRight) => {
    expect(after(automaton(), ...order) !== WRONG).toBe(isRight);
  });

  test("any put may help, and each operation takes memory", () => {
    expect([UNKNOWN, TEXT].map((i) => automaton().mayHelp!(i))).toEqual([false, true]);
    expect(partOf([makeOperation("put", "a", 0, 1)]).automaton.bytes).toBe(4);
  });
});

test("pending operations are grouped by input, without those that no get has seen", () => {
  const pending = [
    makeOperation("put", "a", 2),
    makeOperation("append", "b", 3),
    makeOperation("put", "a", 4),
    makeOperation("put", "", 5),
  ];
  expect(
    partOf([
      makeOperation("get", "ab", 0, 9),
      ...pending,
      makeOperation("put", "b", 6),
      makeOperation("append", "z", 7),
      makeOperation("get", "", 8),
    ]).groups,
  ).toEqual([[1, 3], [2], [4]]);
});

test("a register's unseen value helps only to explain a failed cas", () => {
  const of = (input: RegisterInput, output?: RegisterOutput) => ({
    client: "C0",
    input,
    output,
    invokedAt: 0,
    returnedAt: 1,
  });
  const automaton = (isFound: boolean): Automaton =>
    registerHints.automaton!(
      [
        of({ op: "write", key: "", value: "9" }),
        of({ op: "cas", key: "", from: "0", to: "1" }, isFound),
        of({ op: "read", key: "" }),
      ],
      "0",
    );
  expect([automaton(true).mayHelp!(0), automaton(false).mayHelp!(0)]).toEqual([false, true]);
  const failed = automaton(false);
  expect([failed.canReach(0, 1), failed.canReach(after(failed, 0), 1), after(failed, 2), failed.bytes]).toEqual([
    false,
    true,
    0,
    3 * 16,
  ]);
});

test("the general automaton asks the model once for each state and operation, even after its table grows", () => {
  let calls = 0;
  const counted = <Result>(result: Result): Result => {
    calls++;
    return result;
  };
  const values = ["", ..."abcdefghi"];
  const automaton = new Transitions<SampleOperation["input"], string, string>(
    { ...keyValue, step: (...given) => counted(keyValue.step(...given)) },
    { ...keyValueHints, canReach: (...given) => counted(keyValueHints.canReach(...given)) },
    (["put", "get"] as const).flatMap((op) => values.map((value) => makeOperation(op, value, 0, 1))),
  );
  const table = () =>
    times(10, (state) =>
      times(10, (i) => [automaton.next(state, i), automaton.next(state, 10 + i), automaton.canReach(state, 10 + i)]),
    );
  const expected = times(10, (state) => times(10, (i) => [i, state === i ? state : WRONG, state === i || state === 0]));
  expect([table(), table(), calls]).toEqual([expected, expected, 300]);
  // A table that is at most half full needs 1,024 slots of 12 bytes. A state takes 64 bytes, and 2 for each character.
  expect(automaton.bytes).toBe(1_024 * 12 + 10 * 64 + 9 * 2);
});

test("a cas with an unknown result may have succeeded", () => {
  const input = { op: "cas", key: "", from: "0", to: "1" } as const;
  const automaton = registerHints.automaton!(
    [{ client: "C0", input, output: undefined, invokedAt: 0, returnedAt: undefined }],
    "0",
  );
  expect([0, WRONG]).not.toContain(after(automaton, 0));
});

test("nothing can be appended to a value that merely contains the mark", () => {
  const operations = [makeOperation("put", '["$"]', 0, 1), makeOperation("append", "y", 2, 3)];
  expect(after(keyValueStoreHints("$", false).automaton!(operations, ""), 0, 1)).toBe(WRONG);
});
