import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { sourcesUnder } from "../../dev/import-rules";

const LIST = "tester/submission/language-list.ts";

/** These aren't about submissions: esbuild is written in Go, and our dice cite Go's library. */
const ABOUT_OTHER_THINGS = ["tester/build/build.ts", "tester/engine/sim/chacha.ts"];

/** The word, a name with it, an import, a file, a field or the id. The English verb and the scope "go-labs" are none of these. */
const NAMES_GO =
  /\bGo\b(?! (on|to|back|beyond|labs)\b)|\b(is|[iI]n)Go\b|\bgo(?!On|To|Back)[A-Z]|\bGO_(?!LABS)|_GO\b|\/go[/"]|\.go\b(?!\()|(= |\[)"go"|[gG]oroutine/;

test("only the labs, Go's folders and the list of languages name Go, or import it", () => {
  const sources = ["tester", "starter"]
    .flatMap((folder) => sourcesUnder(kitRoot(), folder))
    .filter((file) => !/\/go\/|\.(test|fixture)\.ts$/.test(file) && !ABOUT_OTHER_THINGS.includes(file));
  expect(sources.filter((file) => NAMES_GO.test(readFileSync(join(kitRoot(), file), "utf8")))).toEqual([LIST]);
});

test.each([
  'import { findGo } from "../submission/go/find";',
  "if (program.go !== undefined)",
  'file.endsWith(".go")',
  'language.id === "go"',
  "const isGo = true;",
  "const GO_WEIGHT = 5;",
  "// Go's Start may wait.",
])("it finds %s", (line) => {
  expect(line).toMatch(NAMES_GO);
});
