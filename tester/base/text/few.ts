import { line, type Shown } from "./shown";

/** Returns the first `max` lines, followed by a line that counts the rest, such as `and 7 more`. */
export function few<T extends string>(
  lines: readonly T[],
  max: number,
  more: "more" | "more such names" = "more",
): (T | Shown)[] {
  const rest = lines.length - max;
  return rest > 0 ? [...lines.slice(0, max), line`and ${rest} ${more}`] : [...lines];
}

/** Returns the first `max` names and a count of the rest, such as `a, b, and 7 more`. */
export function listFew(names: readonly string[], max: number): string {
  return few(names, max).join(", ");
}
