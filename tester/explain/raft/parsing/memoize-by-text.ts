/** Caches a function of a message's text, because a retry sends the same few texts thousands of times. */
import { getOrInsert } from "../../../base/get-or-insert";

const TEXTS_MAX = 64;

/** Returns `read` with a cache of recent texts. Callers share its results, so they must not change them. */
export function memoizeByText<Value>(read: (text: string) => Value): (text: string) => Value {
  const cache = new Map<string, Value>();
  return (text) => {
    if (cache.size > TEXTS_MAX) cache.clear();
    return getOrInsert(cache, text, () => read(text));
  };
}
