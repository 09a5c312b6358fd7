import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { sourcesUnder } from "../dev/import-rules";

const LIST = "tester/submission/language-list.ts";
const LOADER = "tester/load-languages.ts";
const WORD_FOR_THREADS = "tester/engine/trace/stalls.ts";

/**
 * These files mention Go for other reasons: the import rules list every module, esbuild is written in Go, and the
 * random number generator cites Go's library.
 */
const ABOUT_OTHER_THINGS = ["tester/dev/import-rules.ts", "tester/build/build.ts", "tester/engine/sim/chacha.ts"];

/**
 * Matches Go as a word, or in a name, import, file, field or id. Doesn't match the English verb or the scope "go-labs".
 */
const NAMES_GO =
  /\bGo\b(?! (on|to|back|beyond|labs)\b)|\b(is|[iI]n)Go\b|\bgo(?!On|To|Back)[A-Z]|\bGO_(?!LABS)|_GO\b|\/go[/"]|\.go\b(?!\()|(= |\[)"go"|[gG]oroutine/;

test("only the labs, the go/ folder, the loader and the language list mention or import Go", () => {
  const sources = ["tester", "starter"]
    .flatMap((folder) => sourcesUnder(kitRoot(), folder))
    .filter((file) => !/\/go\/|\.(test|fixture)\.ts$/.test(file) && !ABOUT_OTHER_THINGS.includes(file));
  expect(sources.filter((file) => NAMES_GO.test(readFileSync(join(kitRoot(), file), "utf8")))).toEqual([
    WORD_FOR_THREADS,
    LOADER,
    LIST,
  ]);
});

test.each([
  'import { findGo } from "../submission/go/find";',
  "if (program.go !== undefined)",
  'file.endsWith(".go")',
  'language.id === "go"',
  "const isGo = true;",
  "const GO_WEIGHT = 5;",
  "// Go's Start may wait.",
])("detects the reference to Go in %s", (line) => {
  expect(line).toMatch(NAMES_GO);
});
