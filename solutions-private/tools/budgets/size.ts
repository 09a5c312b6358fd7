/** Measures the source in tokens, so that comments, long names and line breaks are free. Tests don't count. */
import { readdirSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";

const COMMENT = String.raw`//[^\n]*|/\*.*?\*/`;
const STRING = String.raw`"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'`;
const TOKEN = new RegExp(String.raw`(${COMMENT})|${STRING}|[\p{L}\p{N}_]+|\S`, "gsu");
const SOURCE = /(?<!\.test|\.fixture|_test)\.(ts|go|[cm]?js)$/;

export function countTokens(text: string): number {
  let count = 0;
  for (const [, comment] of text.matchAll(TOKEN)) if (comment === undefined) count++;
  return count;
}

/** Returns the size of `labs`, of each folder of `tester` except `released`, and of the files directly in `tester`. */
export function sizesIn(kit: string): Record<string, number> {
  const sizes: Record<string, number> = {};
  for (const top of ["labs", "tester"])
    for (const file of readdirSync(join(kit, top), { recursive: true, encoding: "utf8" })) {
      const [first, ...rest] = file.split(sep);
      if (!SOURCE.test(file) || first === "released") continue;
      const part = top === "tester" && rest.length > 0 ? `${top}/${first}` : top;
      sizes[part] = (sizes[part] ?? 0) + countTokens(readFileSync(join(kit, top, file), "utf8"));
    }
  return sizes;
}
