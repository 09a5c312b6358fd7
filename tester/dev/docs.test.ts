/**
 * Checks the docs against the kit: the make targets they mention, the dependencies, the design pages and the version.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pagesOf } from "./docs/links.fixture";
import { kitRoot } from "../base/kit-root";
import { scriptsOf } from "../build/handout/manifest";
import { kitManifest } from "../build/runtime-lock";

const root = kitRoot();
/** The students' pages also describe a handout, which has its own scripts and targets. */
const scripts = Object.keys({ ...kitManifest(root).scripts, ...scriptsOf(kitManifest(root)) });
const makefiles = ["Makefile", "tester/kit.mk", "tester/build/handout/handout.mk"]
  .map((file) => readFileSync(join(root, file), "utf8"))
  .join("\n");
/** The Makefile defines the targets for these lab parts through patterns. */
const parts = readdirSync(join(root, "labs")).filter((name) => !name.includes("."));
const ofParts = [...parts, ...parts.map((part) => part.replace(/-?.$/, ""))].flatMap((part) => [
  `test-${part}`,
  `rehearse-${part}`,
  `watch-${part}`,
  `submit-${part}`,
]);
const targets = [...makefiles.matchAll(/^([a-z0-9 -]+):/gm)].flatMap(([, names]) => names.split(" ")).concat(ofParts);

describe.each(pagesOf(root))("%s", (page) => {
  const text = readFileSync(join(root, page), "utf8");

  test("names only make targets and npm scripts that exist", () => {
    const made = [...text.matchAll(/(?:^|`)make ([a-z][a-z0-9-]*)/gm)].map(([, name]) => name);
    const run = [...text.matchAll(/npm run (?:--silent )?([a-z][a-z0-9:-]*)/g)].map(([, name]) => name);
    expect(made.filter((name) => !targets.includes(name))).toEqual([]);
    expect(run.filter((name) => !scripts.includes(name))).toEqual([]);
  });
});

const design = join(root, "docs", "internals", "design");
const designIndex = readFileSync(join(design, "README.md"), "utf8");

test("docs/internals/design lists each dependency with its kind", () => {
  const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as Record<string, object | undefined>;
  const headings = {
    dependencies: "Runtime",
    optionalDependencies: "Optional",
    devDependencies: "Development",
    overrides: "Overrides",
  };
  const missing = Object.entries(headings).flatMap(([section, heading]) => {
    const list = designIndex.split("\n### ").find((part) => part.startsWith(`${heading}\n`)) ?? "";
    const isListed = (name: string): boolean =>
      new RegExp(`^- (.*, )?${name.replace(/^@types\/(?!node$).*/, "@types/…")}[,:]`, "m").test(list);
    return Object.keys(manifest[section] ?? {}).filter((name) => !isListed(name));
  });
  expect(missing).toEqual([]);
});

test.each(readdirSync(design).filter((name) => name !== "README.md"))("the design page %s is in the index", (name) => {
  expect(designIndex).toContain(`](${name})`);
});

test("CITATION.cff and the changelog name the latest release, and so does package.json unless there are changes", () => {
  const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { version: string };
  const changelog = readFileSync(join(root, "CHANGELOG.md"), "utf8");
  const [, latest] = /^## \[(\d.*?)\]/m.exec(changelog)!;
  expect(readFileSync(join(root, "CITATION.cff"), "utf8")).toContain(`\nversion: ${latest}\n`);
  expect(version).toEqual(changelog.includes("## [Unreleased]") ? expect.stringMatching(/-dev$/) : latest);
});
