/** Reads JSON that any version of raftlab has stored. */
import type * as z from "zod";

type StoredFields = Record<PropertyKey, unknown>;

/**
 * Like `schema.safeParse`, but drops unknown fields, which a later version of raftlab may have added. The schemas
 * themselves stay strict, because they are also used to check the files that this version writes.
 */
export function parseStored<T>(schema: z.ZodType<T>, stored: unknown): z.ZodSafeParseResult<T> {
  const read = schema.safeParse(stored);
  const unknown = read.error?.issues.filter((issue) => issue.code === "unrecognized_keys") ?? [];
  if (unknown.length === 0) return read;
  const known = JSON.parse(JSON.stringify(stored)) as StoredFields;
  for (const { path, keys } of unknown) {
    const fields = path.reduce<StoredFields>((outer, name) => outer[name] as StoredFields, known);
    for (const key of keys) delete fields[key];
  }
  return schema.safeParse(known);
}
