import { line, type Shown } from "./shown";

/** The first of many lines, and then how many there are beside them: `and 7 more`. */
export function few<T extends string>(
  lines: readonly T[],
  max: number,
  more: "more" | "more such names" = "more",
): (T | Shown)[] {
  const rest = lines.length - max;
  return rest > 0 ? [...lines.slice(0, max), line`and ${rest} ${more}`] : [...lines];
}
