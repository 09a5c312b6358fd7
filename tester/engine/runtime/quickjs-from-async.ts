/**
 * A script that replaces `Array.fromAsync` in QuickJS for iterables. That engine's own version settles one microtask
 * before V8's, and closes an iterator that has ended. V8 spends one more microtask if the iterator fails.
 */
export const FROM_ASYNC_AS_IN_V8 = `"use strict"; {
  const own = Array.fromAsync;
  const collect = async (all, items, map, receiver) => {
    let isReading = true;
    try {
      for await (const item of items) {
        isReading = false;
        all[all.length] = map === undefined ? item : await map.call(receiver, item, all.length);
        isReading = true;
      }
    } catch (error) {
      if (isReading) await undefined;
      throw error;
    }
    return all;
  };
  Array.fromAsync = function fromAsync(items, map = undefined, receiver = undefined) {
    const isIterable = (items?.[Symbol.asyncIterator] ?? items?.[Symbol.iterator]) !== undefined;
    const isUsual = this === Array && isIterable && (map === undefined || typeof map === "function");
    return isUsual ? collect([], items, map, receiver) : own.call(this, items, map, receiver);
  };
}`;
