import { readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { OUTPUTS, outputsOf } from "../base/outputs";
import { folderWith } from "./course-sources/course.fixture";
import { prepareSiteParts } from "./site-parts";

const PAGE = OUTPUTS["playground.js"].entry;

beforeAll(() => jest.spyOn(process.stderr, "write").mockReturnValue(true));
afterAll(() => jest.restoreAllMocks());

function packageWith(name: string, ...files: string[]): Record<string, string> {
  const texts = [
    ["package.json", JSON.stringify({ name, version: "1.0.0" })],
    ["LICENSE", `The terms of ${name}`],
    ...files.map((file) => [file, "exports.value = 1;"]),
  ];
  return Object.fromEntries(texts.map(([file, text]) => [`node_modules/${name}/${file}`, text]));
}

function toyCheckout(): string {
  return folderWith({
    "package.json": JSON.stringify({ files: ["tester"] }),
    "package-lock.json": "{}",
    "raftlab.config.ts": "export const scope = 1;",
    "tester/playground/node-shims/globals.ts": "",
    ...Object.fromEntries(outputsOf("site").map((name) => [OUTPUTS[name].entry, ""])),
    [PAGE]: 'import { value } from "editor"; console.log("first", value);',
    ...packageWith("editor", "index.js"),
    ...packageWith("markdown-it", "index.js"),
    ...packageWith("highlight.js", "lib/common.js"),
    ...packageWith("esbuild-wasm", "lib/browser.js", "esbuild.wasm"),
  });
}

async function pageOf(kit: string): Promise<{ text: string; builtAtMs: number }> {
  const file = join((await prepareSiteParts(kit)).files, "playground.js");
  return { text: readFileSync(file, "utf8"), builtAtMs: statSync(file).mtimeMs };
}

test("a checkout builds the parts again only if a source or the lock file has changed", async () => {
  const kit = toyCheckout();
  const first = await pageOf(kit);
  expect(await pageOf(kit)).toEqual(first);
  folderWith({ [PAGE]: 'import { value } from "editor"; console.log("second", value);' }, kit);
  expect((await pageOf(kit)).text).toContain("second");
  folderWith({ "package-lock.json": "{ }", "node_modules/editor/index.js": 'exports.value = "newer";' }, kit);
  expect((await pageOf(kit)).text).toContain("newer");
});

test("a packaged kit uses prebuilt parts and licenses, or reports that they are missing", async () => {
  const kit = toyCheckout();
  const built = await prepareSiteParts(kit);
  expect(built.licenses.match(/(?<=The terms of ).*/g)).toEqual([
    "editor",
    "esbuild-wasm",
    "highlight.js",
    "markdown-it",
  ]);
  rmSync(join(kit, "node_modules"), { recursive: true });
  rmSync(join(kit, "package-lock.json"));
  expect(await prepareSiteParts(kit)).toEqual(built);
  rmSync(join(kit, ".raftlab"), { recursive: true });
  await expect(prepareSiteParts(kit)).rejects.toThrow("This raftlab package is missing the site's assets.");
});

test("a checkout without dev dependencies uses up-to-date parts, and rejects stale ones", async () => {
  const kit = toyCheckout();
  const first = await pageOf(kit);
  rmSync(join(kit, "node_modules"), { recursive: true });
  expect(await pageOf(kit)).toEqual(first);
  folderWith({ [PAGE]: "" }, kit);
  await expect(prepareSiteParts(kit)).rejects.toThrow("older than their sources");
});

test("a site part may not import the course's settings", async () => {
  const kit = folderWith(
    { [PAGE]: 'import { scope } from "../../../raftlab.config"; console.log(scope);' },
    toyCheckout(),
  );
  await expect(prepareSiteParts(kit)).rejects.toThrow("raftlab.config.ts differs between courses");
});
