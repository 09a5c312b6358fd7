/** Checks the docs against the kit: the make targets they mention, the dependencies, the decision records and the version. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pagesOf } from "../build/doc-page";
import { kitRoot } from "../base/kit-root";

const root = kitRoot();
const scripts = Object.keys(
  (JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { scripts: object }).scripts,
);
const makefiles = ["Makefile", "tester/kit.mk"].map((file) => readFileSync(join(root, file), "utf8")).join("\n");
/** The Makefile defines the targets for these lab parts through patterns. */
const parts = readdirSync(join(root, "labs")).filter((name) => !name.includes("."));
const ofParts = [...parts, ...parts.map((part) => part.replace(/-?.$/, ""))].flatMap((part) => [
  `test-${part}`,
  `watch-${part}`,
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

test("docs/internals/decisions says of each dependency why it is one", () => {
  const page = readFileSync(join(root, "docs", "internals", "decisions", "README.md"), "utf8");
  const table = page.slice(page.indexOf("## Dependencies"), page.indexOf("## Records"));
  const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as Record<string, object | undefined>;
  const kinds = ["dependencies", "optionalDependencies", "devDependencies", "overrides"];
  const names = kinds.flatMap((kind) => Object.keys(manifest[kind] ?? {}));
  const isSaid = (name: string): boolean => new RegExp(`[|,] ${name.replace(/^@types\/.*/, "@types/…")} `).test(table);
  expect(names.filter((name) => !isSaid(name))).toEqual([]);
});

test("decisions are numbered, dated and listed, and say what would change them", () => {
  const folder = join(root, "docs", "internals", "decisions");
  const list = readFileSync(join(folder, "README.md"), "utf8");
  const records = readdirSync(folder).filter((name) => name !== "README.md");
  expect(records.length).toBeGreaterThan(20);
  for (const [i, name] of records.sort().entries()) {
    const number = String(i + 1).padStart(4, "0");
    expect(name.startsWith(`${number}-`)).toBe(true);
    expect(list).toContain(`[${number}](${name})`);
    const parts = `^# ${number}\\. .+\n\nDate: \\d{4}-\\d\\d-\\d\\d\n\n(Superseded by .+\n\n)?## Context\n[^]+\n## Decision\n[^]+\n## What would change it\n\n.`;
    expect(readFileSync(join(folder, name), "utf8")).toMatch(new RegExp(parts));
  }
});

test("package.json, CITATION.cff and the changelog name the same version", () => {
  const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { version: string };
  expect(readFileSync(join(root, "CITATION.cff"), "utf8")).toContain(`\nversion: ${version}\n`);
  const [, latest] = /^## \[(\d.*?)\]/m.exec(readFileSync(join(root, "CHANGELOG.md"), "utf8"))!;
  expect(latest).toBe(version);
});
