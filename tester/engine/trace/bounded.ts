/** Schemas for untrusted data. Their size limits keep the data from exhausting memory or flooding a report. */
import * as z from "zod";

/** The maximum length of a string, and of a list of strings. Anything longer is truncated. */
const TEXT_MAX = 100_000;
const LIST_MAX = 1_000;

export const count = z.int().nonnegative();

/** Returns a schema for a string, which it truncates to `max` characters. */
export function text(max = TEXT_MAX): z.ZodString {
  return z.string().overwrite((value) => (value.length > max ? `${value.slice(0, max)}…` : value));
}

/**
 * Returns a schema for a list, which it truncates to `max` items. Parsing stops at the first invalid item. `z.array()`
 * would collect an error for every invalid item, and a hostile list may have a hundred million.
 */
export function list<T>(item: z.ZodType<T>, max = Infinity): z.ZodType<T[]> {
  const read = (value: unknown[], context: z.RefinementCtx<unknown[]>): T[] => {
    const items: T[] = [];
    for (let i = 0; i < value.length && i < max; i++) {
      const { data, error } = item.safeParse(value[i]);
      if (error !== undefined) {
        const [{ path, message }] = error.issues;
        context.addIssue({ code: "custom", path: [i, ...path], message });
        return z.NEVER;
      }
      items.push(data);
    }
    return items;
  };
  return z.custom<unknown[]>(Array.isArray, "expected a list").transform(read);
}

export const texts = list(text(), LIST_MAX);
