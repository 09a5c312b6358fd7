import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { folderWith } from "./course.fixture";
import { findLabs } from "./lab-files";
import { LAB_LIST, withLabs } from "./lab-list";

const TEST = "export default {};\n";

function over(files: Record<string, string>): string {
  const kit = {
    "tester/course/added.ts": "export const withAdded = (part, found) => [part, found];\n",
    "labs/labs.ts": "",
    "labs/2a/lab.ts":
      'import own from "./scenarios/re-election";\nimport lent from "../2b/scenarios/lent.js";\nexport default {};',
    "labs/2a/scenarios/re-election.ts": TEST,
    "labs/2b/scenarios/lent.ts": TEST,
  };
  return folderWith({ ...kit, ...files });
}

test("a course adds tests, laws and lab parts by their files, and helpers are none of these", () => {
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
      "labs/9z/lab.ts": 'import listed from "./scenarios/listed";\n// import off from "./scenarios/off";\n',
      "labs/9z/scenarios/listed.ts": TEST,
      "labs/9z/scenarios/off.ts": TEST,
      "labs/shared/helper.ts": TEST,
    }),
  );
  expect(found).toEqual([
    { lab: "2a", scenarios: ["again", "mine"], hidden: ["secret"], laws: ["strict"] },
    { lab: "9z", scenarios: ["off"], hidden: [], laws: [] },
  ]);
});

test("a test in UTF-16, as PowerShell writes it, is refused and not taken for a helper", () => {
  const path = "labs/2a/hidden/secret.ts";
  const root = over({ [path]: "" });
  writeFileSync(join(root, path), `\ufeff${TEST}`, "utf16le");
  expect(() => findLabs(root)).toThrow(`${path} can't be read: save it as text in UTF-8.`);
});

test.each([
  ["labs/2a/hidden/My Test.ts", "Rename labs/2a/hidden/My Test.ts: a name has only small letters, digits and hyphens."],
  ["labs/2a/hidden/re-election.ts", "Rename labs/2a/hidden/re-election.ts: its lab part has a test of that name."],
  ["labs/2e/hidden/x.ts", "labs/2e/hidden/x.ts belongs to no lab part, because there is no labs/2e/lab.ts."],
  ["labs/a2/scenarios/x.ts", "belongs to no lab part"],
])("%s is refused", (path, sentence) => {
  expect(() => findLabs(over({ [path]: TEST }))).toThrow(sentence);
});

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
    "labs/9z/laws/x.ts imports labs/9z/hidden/steps, but students get nothing from hidden/.",
  );
});
