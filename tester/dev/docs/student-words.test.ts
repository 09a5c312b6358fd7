/** Students read "extra run" for both an audit and a walk, and "actions" for effects. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { extractMessages } from "./messages";

const INTERNAL = /\b(walks?|audit(s|ed)?|random-fault runs?|(?<!side )effects|(?<![/-])lcov)\b/i;

function textsIn(folder: string, name: RegExp): string[] {
  const files = readdirSync(join(kitRoot(), folder), { recursive: true, encoding: "utf8" });
  return files.filter((file) => name.test(file)).map((file) => readFileSync(join(kitRoot(), folder, file), "utf8"));
}

test.each(["labs", "docs/students", "tester/build/handout"])("the pages in %s have no internal word", (folder) => {
  const lines = textsIn(folder, /\.md$/).flatMap((text) => text.split("\n"));
  expect(lines.filter((text) => INTERNAL.test(text))).toEqual([]);
});

test.each(["report", "explain", "score", "cli/student"])(
  "the messages in tester/%s have no internal word",
  (folder) => {
    const sources = textsIn(`tester/${folder}`, /(?<!\.test|\.fixture)\.ts$/).filter((text) => INTERNAL.test(text));
    expect(sources.flatMap(extractMessages).filter((text) => INTERNAL.test(text))).toEqual([]);
  },
);
