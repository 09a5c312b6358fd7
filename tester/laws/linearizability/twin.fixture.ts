/** A slow, obvious linearizability checker, against which tests compare the real one. */
import type { Model } from "./model";
import type { Operation } from "./operation";

/** Checks linearizability by trying every order that respects the operations' times. */
export function isLinearizable<Input, Output, State extends string | number>(
  model: Model<Input, Output, State>,
  operations: readonly Operation<Input, Output>[],
): boolean {
  const parts = new Set(operations.map(({ input }) => model.partOf(input)));
  return [...parts].every((part) =>
    hasOrder(
      model,
      model.initial,
      operations.filter(({ input }) => model.partOf(input) === part),
    ),
  );
}

function hasOrder<Input, Output, State extends string | number>(
  model: Model<Input, Output, State>,
  state: State,
  left: readonly Operation<Input, Output>[],
): boolean {
  if (left.every(({ returnedAt }) => returnedAt === undefined)) return true;
  return left.some((next) => {
    const others = left.filter((each) => each !== next);
    if (others.some(({ returnedAt }) => returnedAt !== undefined && returnedAt < next.invokedAt)) return false;
    const after = model.step(state, next.input, next.output);
    return after !== undefined && hasOrder(model, after, others);
  });
}

/**
 * Whether an order is valid: every result is correct, and no operation precedes one that returned before it was
 * invoked.
 */
export function isRightOrder<Input, Output, State extends string | number>(
  model: Model<Input, Output, State>,
  order: readonly Operation<Input, Output>[],
): boolean {
  let state: State | undefined = model.initial;
  for (const [i, { input, output, invokedAt }] of order.entries()) {
    if (state === undefined) return false;
    const isTooEarly = order.slice(i + 1).some(({ returnedAt }) => returnedAt !== undefined && returnedAt < invokedAt);
    if (isTooEarly) return false;
    state = model.step(state, input, output);
  }
  return state !== undefined;
}
