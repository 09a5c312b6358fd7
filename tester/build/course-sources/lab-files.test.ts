import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { kitRoot } from "../../base/kit-root";
import { folderWith } from "./course.fixture";
import { findLabs, describeUnusedFiles } from "./lab-files";
import { LAB_LIST, withLabs } from "./lab-list";

const TEST = "export default {};\n";

function over(files: Record<string, string>): string {
  const kit = {
    "tester/course/added.ts": "export const withAdded = (part, found) => [part, found];\n",
    "labs/labs.ts": "",
    "labs/2a/lab.ts":
      'import own from "./scenarios/re-election";\nimport lent from "../2b/scenarios/lent.js";\nexport default { own, lent };',
    "labs/2a/scenarios/re-election.ts": TEST,
    "labs/2b/scenarios/lent.ts": TEST,
  };
  return folderWith({ ...kit, ...files });
}

test("a course's tests, laws and lab parts are discovered from files, and helpers are ignored", () => {
  const found = findLabs(
    over({
      "labs/2a/scenarios/mine.ts": TEST,
      "labs/2a/scenarios/again.ts": 'export { default } from "./mine";\n',
      "labs/2a/scenarios/helper.ts": "// export default\nexport const x = 1;\n",
      "labs/2a/scenarios/steps/deep.ts": TEST,
      "labs/2a/scenarios/mine.test.ts": TEST,
      "labs/2a/scenarios/._mine.ts": TEST,
      "labs/2a/hidden/secret.ts": "const it = {};\r\nexport { it as default };\r\n",
      "labs/2a/laws/strict.ts": TEST,
      "labs/9z/lab.ts": 'import listed from "./scenarios/listed";\n// import off from "./scenarios/off";\nlisted;',
      "labs/9z/scenarios/listed.ts": TEST,
      "labs/9z/scenarios/off.ts": TEST,
      "labs/shared/helper.ts": TEST,
    }),
  );
  expect(found).toMatchObject([
    { lab: "2a", scenarios: ["again", "mine"], hidden: ["secret"], laws: ["strict"] },
    { lab: "9z", listed: ["labs/9z/scenarios/listed.ts"], scenarios: ["off"], hidden: [], laws: [] },
  ]);
});

test("a test in UTF-16, as PowerShell writes it, is rejected instead of treated as a helper", () => {
  const path = "labs/2a/hidden/secret.ts";
  const root = over({ [path]: "" });
  writeFileSync(join(root, path), `\ufeff${TEST}`, "utf16le");
  expect(() => findLabs(root)).toThrow(`${path} can't be read: save it as UTF-8 text.`);
});

test.each([
  [
    "labs/2a/hidden/My Test.ts",
    "Rename labs/2a/hidden/My Test.ts: a name may contain only lowercase letters, digits and hyphens.",
  ],
  [
    "labs/2a/hidden/re-election.ts",
    "Rename labs/2a/hidden/re-election.ts: its lab part already has a test with that name.",
  ],
  ["labs/2e/hidden/x.ts", "labs/2e/hidden/x.ts isn't in a lab part, because there is no labs/2e/lab.ts."],
  ["labs/a2/scenarios/x.ts", "isn't in a lab part"],
])("%s is rejected", (path, sentence) => {
  expect(() => findLabs(over({ [path]: TEST }))).toThrow(sentence);
});

const KIT = 'import { lab, law, scenario } from "raftlab/kit";\n';
const CALL = 'scenario("secret", {}, async () => {});\n';
const SCENARIO = `${KIT}export default ${CALL}`;
const FACTORY = `${KIT}export function make() {\n  return ${CALL}}\n`;

test.each([
  ["labs/2a/hidden/x.ts", `${KIT}export const x = ${CALL}`, "has no default export"],
  ["labs/2a/hidden/x.ts", `${KIT}${CALL}`, "has no default export"],
  [
    "labs/2a/hidden/x.ts",
    `import { scenario as story } from "raftlab/kit"; const x = story("x");`,
    "no default export",
  ],
  ["labs/2a/hidden/x.ts", 'import { make } from "../../shared/make";\nexport const x = make();', "no default export"],
  ["labs/2a/hidden/x.ts", `${SCENARIO}export const second = ${CALL}`, "second in"],
  ["labs/2a/hidden/x.mts", SCENARIO, "rename it to x.ts"],
  ["labs/2a/hidden/x.js", `const kit = require("raftlab/kit");\nmodule.exports = kit.${CALL}`, "rename it to x.ts"],
  ["labs/2a/hidden/x.TS", SCENARIO, "rename it to x.ts"],
  ["labs/2a/hidden/x.ts.txt", SCENARIO, "rename it to x.ts"],
  ["labs/2a/hidden/x.test.ts", SCENARIO, "rename it to x.ts"],
  ["labs/2a/hidden/more/x.ts", SCENARIO, "labs/PART/hidden/NAME.ts"],
  ["labs/2a/hidden/more/x.ts", 'import { make } from "../../../shared/make";\nexport default make();', "isn't used"],
  ["labs/2a/hiden/x.ts", SCENARIO, "labs/PART/hidden/NAME.ts"],
  ["labs/2a/Hidden/x.ts", SCENARIO, "labs/PART/hidden/NAME.ts"],
  ["labs/2a/x.ts", SCENARIO, "isn't used"],
  ["labs/hidden/x.ts", SCENARIO, "isn't used"],
  ["labs/2a/hiden/notes.txt", "The answer is 7.", "to labs/2a/hidden/"],
  ["labs/2a/hidden-tests/cases.json", "[]", "to labs/2a/hidden/"],
  ["labs/2a/laws/x.ts", `${KIT}export const x = law("x", {}, () => ({}));`, "has no default export"],
  ["labs/2a/law/x.ts", `${KIT}export default law("x", {}, () => ({}));`, "labs/PART/laws/NAME.ts"],
  ["labs/9z/lab.js", `${KIT}export default lab({});`, "labs/PART/lab.ts"],
  ["labs/9z/part/lab.ts", `${KIT}export default lab({});`, "labs/PART/lab.ts"],
])("%s is rejected instead of silently ignored (%#)", (path, text, words) => {
  const root = over({ "labs/shared/make.ts": FACTORY, [path]: text });
  expect(() => findLabs(root)).toThrow(path);
  expect(() => findLabs(root)).toThrow(words);
});

test("a test that lab.ts imports but doesn't list is rejected, unless the import is commented out", () => {
  const withLab = (text: string) => over({ "labs/9z/lab.ts": text + TEST, "labs/9z/scenarios/x.ts": SCENARIO });
  const line = 'import x from "./scenarios/x";\n';
  expect(() => findLabs(withLab(line))).toThrow("labs/9z/lab.ts imports it, but doesn't list it.");
  expect(findLabs(withLab(`/*\n${line}*/\n`))[1].scenarios).toEqual(["x"]);
});

test("drafts and unused helpers get a note, and helpers in use get none", () => {
  const root = over({
    "labs/2a/drafts/x.ts": SCENARIO,
    "labs/2a/hidden/idle.ts": FACTORY,
    "labs/2a/hidden/steps/make.mts": FACTORY,
    "labs/2a/hidden/made.ts": 'import { make } from "./steps/make.mjs";\nexport default make();',
    "labs/2a/hidden/notes.md": SCENARIO,
    "labs/2a/hidden/words.ts": '// scenario("x")\nexport const words = "the law(s)";',
    "labs/2a/laws/x.test.ts": `${KIT}const x = law("x");\ntest("x", () => x);`,
  });
  expect(findLabs(root)[0].hidden).toEqual(["made"]);
  expect(describeUnusedFiles(root).map((note) => note.split(" ")[0])).toEqual([
    "labs/2a/drafts/x.ts",
    "labs/2a/hidden/idle.ts",
  ]);
});

test("text that only looks like an import or an export is neither", () => {
  const root = over({
    "labs/9z/lab.ts": `export const help = 'import x from "./scenarios/x"';\n${TEST}`,
    "labs/9z/scenarios/x.ts": TEST,
    "labs/9z/scenarios/helper.ts": "/*\nexport default 1;\n*/\nexport const x = 1;\n",
    "labs/9z/scenarios/quote.ts": "const marks = /[`/*]/;\nexport { marks as 'default' };\n",
  });
  expect(findLabs(root)[1]).toMatchObject({ listed: [], scenarios: ["quote", "x"] });
});

test("a syntax error is left to the build, and doesn't matter in a draft", () => {
  const broken = `${KIT}export default scenario(`;
  expect(findLabs(over({ "labs/2a/hidden/x.ts": broken }))[0].hidden).toEqual(["x"]);
  expect(describeUnusedFiles(over({ "labs/2a/lab.ts": broken }))).toEqual([]);
  const withDraft = over({ "labs/2a/drafts/x.ts": broken });
  expect(findLabs(withDraft)[0].scenarios).toEqual([]);
  expect(describeUnusedFiles(withDraft)).toEqual([expect.stringContaining("labs/2a/drafts/x.ts isn't used")]);
});

test("the kit's own labs get no note", () => expect(describeUnusedFiles(kitRoot())).toEqual([]));

test("only a hidden file may import from hidden/", async () => {
  const bundle = (importer: string) => {
    const kit = over({
      "labs/9z/lab.ts": TEST,
      "labs/9z/hidden/steps.ts": 'export const word = "sesame";\n',
      [importer]: 'import { word } from "../hidden/steps";\nexport default word;\n',
    });
    const plugins = [withLabs(kit, findLabs(kit))];
    return build({
      entryPoints: [LAB_LIST],
      absWorkingDir: kit,
      bundle: true,
      write: false,
      logLevel: "silent",
      plugins,
    });
  };
  expect((await bundle("labs/9z/hidden/x.ts")).outputFiles[0].text).toContain("sesame");
  await expect(bundle("labs/9z/laws/x.ts")).rejects.toThrow(
    "labs/9z/laws/x.ts imports labs/9z/hidden/steps, but students don't get the files in hidden/.",
  );
});
