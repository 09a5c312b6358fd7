import { check } from "./check";
import { scramble } from "./hash";
import { keyValue, keyValueHints } from "./key-value";
import type { Operation } from "./operation";
import { keyValueWorkload, registerWorkload, simulate } from "./simulated.fixture";
import { isLinearizable } from "./twin.fixture";

// Makes all hashes collide.
jest.mock("./hash", () => ({ imul: () => 0, scramble: () => 0 }));

type SearchedOperation = Operation<Parameters<typeof keyValue.step>[1], string>;

function append(value: string, invokedAt: number, returnedAt?: number): SearchedOperation {
  const output = returnedAt === undefined ? undefined : "";
  return { client: "C0", input: { op: "append", key: "k", value }, output, invokedAt, returnedAt };
}

/** Returns `count` sequential gets with this result. */
function gets(output: string, count: number, from: number): SearchedOperation[] {
  const input = { op: "get", key: "k", value: "" } as const;
  return Array.from({ length: count }, (_, i) => {
    return { client: "C1", input, output, invokedAt: from + 2 * i, returnedAt: from + 2 * i + 1 };
  });
}

test("hashes are forced to collide in these tests", () => {
  expect([scramble(1), scramble(2)]).toEqual([0, 0]);
});

describe("distinguishes sets of operations that differ far from the first remaining operation", () => {
  // Appending "a" and "b" gives the same value as appending "ab", but only the latter leaves an "a" for later.
  const texts = ["a", "b", "ab"];

  test("with pending operations among many completed ones", () => {
    const open = texts.map((text, i) => append(text, 200 + i));
    const history = [...gets("", 64, 0), ...open, ...gets("ab", 1, 300), ...gets("aba", 40, 400)];
    expect(check(keyValue, history, undefined, keyValueHints).kind).toBe("linearizable");
    expect(check(keyValue, history).kind).toBe("linearizable");
  });

  test("with operations that start long after one that is still in progress", () => {
    const appends = texts.map((text, i) => append(text, 200 + i, 900 + i));
    const history = [append("z", 0, 2_000), ...gets("", 64, 1), ...appends, ...gets("ab", 1, 300)];
    history.push(...gets("aba", 1, 400));
    expect(check(keyValue, history, undefined, keyValueHints).kind).toBe("linearizable");
    expect(check(keyValue, history).kind).toBe("linearizable");
  });
});

test("tracks which and how many pending operations took effect, and none does before its invocation", () => {
  // Building "aa" from two "a"s leaves one "a" for later. Using "aa" leaves three.
  const open = ["a", "a", "a", "aa", "aa"].map((text, i) => append(text, i));
  const seen = ["aa", "aaa", "aaaa", "aaaaa"].flatMap((text, i) => gets(text, 1, 100 + 10 * i));
  expect(check(keyValue, [...open, ...seen], undefined, keyValueHints).kind).toBe("linearizable");
  expect(check(keyValue, [...open, ...seen]).kind).toBe("linearizable");
  // Two different pairs build "abc", and each leaves different appends for later.
  const pairs = [
    ...["a", "bc", "ab", "c"].map((text, i) => append(text, i)),
    ...gets("abc", 1, 100),
    ...gets("abca", 1, 110),
  ];
  expect(check(keyValue, pairs, undefined, keyValueHints).kind).toBe("linearizable");
  expect(check(keyValue, pairs).kind).toBe("linearizable");
  const late = [append("a", 0), append("a", 200), ...gets("aa", 1, 100)];
  expect(check(keyValue, late, undefined, keyValueHints).kind).toBe("not");
  expect(check(keyValue, [append("a", 0), append("a", 99), ...gets("aa", 1, 100)]).kind).toBe("linearizable");
});

test("agrees with the brute-force checker", () => {
  for (let seed = 1; seed <= 500; seed++) {
    const shape = { seed, clients: 3, operations: 7, openPpm: 80_000, flawPpm: 300_000 };
    const store = simulate(keyValueWorkload(1, { uniqueValues: true }), shape);
    expect([seed, check(keyValue, store).kind === "linearizable"]).toEqual([seed, isLinearizable(keyValue, store)]);
    const { model } = registerWorkload(3);
    const lone = simulate(registerWorkload(3), shape);
    expect([seed, check(model, lone).kind === "linearizable"]).toEqual([seed, isLinearizable(model, lone)]);
  }
});
