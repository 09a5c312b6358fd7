/** Schemas for untrusted data. They have limits, so that nobody can fill a reader's memory or a report. */
import * as z from "zod";

/** The most characters of a text, and the most texts of a list. The rest is cut. */
const TEXT_MAX = 100_000;
const LIST_MAX = 1_000;

/** An integer from 0 on. */
export const count = z.int().nonnegative();

/** A text that is cut after `max` characters. */
export function text(max = TEXT_MAX): z.ZodString {
  return z.string().overwrite((value) => (value.length > max ? `${value.slice(0, max)}…` : value));
}

/**
 * A list that is cut after `max` items. Reading stops at the first wrong item. z.array() would go on, and keep an error
 * for each of a hundred million items.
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
  return z.custom<unknown[]>(Array.isArray, "no list").transform(read);
}

export const texts = list(text(), LIST_MAX);
