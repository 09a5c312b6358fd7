/** Returns a promise and the function that resolves it, like `Promise.withResolvers`, which Node 20 lacks. */
export function defer<T>(): { promise: Promise<T>; resolve: (value: T) => void } {
  let resolve!: (value: T) => void;
  const promise = new Promise<T>((settle) => (resolve = settle));
  return { promise, resolve };
}
