import { keyValue, keyValueHints } from "./key-value";
import { Part } from "./part";
import { registerHints } from "./register";
import { OrderFinder } from "./search";
import { keyValueWorkload, registerWorkload, simulate } from "./simulated.fixture";
import { minimizeViolation } from "./smallest";
import { isLinearizable } from "./twin.fixture";

const BUDGET = { steps: 100_000, memoryBytes: 1e8 };

/** Returns the part if it isn't linearizable. */
function wrongPart<Input, Output>(part: Part<Input, Output, string>): Part<Input, Output, string> | undefined {
  return new OrderFinder(part as never).run(BUDGET) === "none" ? part : undefined;
}

/** Checks minimality: without any one removable operation, the rest is linearizable. */
function expectLeast<Input, Output>(
  part: Part<Input, Output, string>,
  model: Parameters<typeof isLinearizable>[0],
): number {
  const small = minimizeViolation(part as never, BUDGET).map((i) => part.operations[i]);
  expect(isLinearizable(model, small)).toBe(false);
  const { observes, mayMatter } = part.hints!;
  for (const each of small) {
    const rest = small.filter((other) => other !== each);
    const mayGo =
      observes(each.input, each.output) || !rest.some(({ input, output }) => mayMatter(each.input, input, output));
    if (mayGo) expect(isLinearizable(model, rest)).toBe(true);
  }
  return small.length / part.operations.length;
}

test("no operation can be removed from the smallest set", () => {
  const shares: number[] = [];
  for (let seed = 1; seed <= 400; seed++) {
    const shape = { seed, clients: 3, operations: 12, openPpm: 20_000, flawPpm: 150_000 };
    const store = wrongPart(new Part(keyValue, keyValueHints, simulate(keyValueWorkload(1), shape)));
    if (store !== undefined) shares.push(expectLeast(store, keyValue as never));
    const { model } = registerWorkload(3);
    const lone = wrongPart(new Part(model, registerHints, simulate(registerWorkload(3), shape)));
    if (lone !== undefined) shares.push(expectLeast(lone, model as never));
  }
  expect(shares.length).toBeGreaterThan(100);
  expect(shares.reduce((sum, each) => sum + each) / shares.length).toBeLessThan(0.4);
});
