import { readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { sourcesUnder } from "../import-rules";
import { kitRoot } from "../../base/kit-root";

/** Exempt: the submissions that test the kit, and the report files, whose names describe them. */
const LEFT_OUT = /^tester\/(run\/determinism|run\/alive|report)\//;

/**
 * Whether a file has a comment that describes it, either on its first line or on the first declaration after the
 * imports.
 */
function saysWhatItIs(text: string): boolean {
  const hasCommentAt = (place: number): boolean => ts.getLeadingCommentRanges(text, place) !== undefined;
  if (hasCommentAt(0)) return true;
  const { statements } = ts.createSourceFile("x.ts", text, ts.ScriptTarget.ES2022);
  const own = statements.find((each) => !ts.isImportDeclaration(each));
  return hasCommentAt(own?.getFullStart() ?? 0);
}

test("every source file starts with a descriptive comment", () => {
  const files = ["tester", "labs"].flatMap((folder) => sourcesUnder(kitRoot(), folder));
  const own = files.filter((file) => !file.endsWith(".test.ts") && !LEFT_OUT.test(file));
  expect(own.length).toBeGreaterThan(300);
  expect(own.filter((file) => !saysWhatItIs(readFileSync(join(kitRoot(), file), "utf8")))).toEqual([]);
});

test.each([
  [true, '/** A noun. */\nimport { a } from "./a";\nconst b = a;'],
  [true, 'import { a } from "./a";\n/** A noun. */\nexport const b = a;'],
  [false, 'import { a } from "./a";\nexport const b = a;\n/** Another. */\nexport const c = a;'],
])("the header comment check returns %s for %j", (expected, text) => expect(saysWhatItIs(text)).toBe(expected));
