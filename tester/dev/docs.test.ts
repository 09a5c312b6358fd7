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

test("docs/internals/decisions lists each dependency with its kind", () => {
  const page = readFileSync(join(root, "docs", "internals", "decisions", "README.md"), "utf8");
  const table = page.slice(page.indexOf("## Dependencies"), page.indexOf("## Records"));
  const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as Record<string, object | undefined>;
  const kinds = {
    dependencies: "runtime",
    optionalDependencies: "optional",
    devDependencies: "development",
    overrides: "override",
  };
  const missing = Object.entries(kinds).flatMap(([section, kind]) => {
    const isListed = (name: string): boolean =>
      new RegExp(`[|,] ${name.replace(/^@types\/(?!node$).*/, "@types/…")} [^|]*\\| ${kind} `).test(table);
    return Object.keys(manifest[section] ?? {}).filter((name) => !isListed(name));
  });
  expect(missing).toEqual([]);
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
    const parts = `^# ${number}\\. .+\n\nDate: \\d{4}-\\d\\d-\\d\\d\n\nStatus: .+\n\n## Context\n[^]+\n## Decision\n[^]+\n## What would change it\n\n.`;
    expect(readFileSync(join(folder, name), "utf8")).toMatch(new RegExp(parts));
  }
});

test("each decision has a status that links only to later records, and the list shows the same status", () => {
  const folder = join(root, "docs", "internals", "decisions");
  const rows = readFileSync(join(folder, "README.md"), "utf8").split("\n");
  const records = readdirSync(folder).filter((name) => name !== "README.md");
  for (const name of records) {
    const status = /^Status: (.+)$/m.exec(readFileSync(join(folder, name), "utf8"))?.[1] ?? "";
    expect(`${name}: ${status}`).toMatch(/: (accepted$|(amended|superseded) by \[\d{4}\]\()/);
    for (const [, later] of status.matchAll(/\]\((.+?)\)/g))
      expect(records.filter((other) => other > name)).toContain(later);
    const row = rows.find((each) => each.startsWith(`| [${name.slice(0, 4)}]`));
    expect([name, row?.split("|").at(-2)?.trim()]).toEqual([name, status.replace(/\[(\d+)\]\(.+?\)/g, "$1")]);
  }
});

test("package.json, CITATION.cff and the changelog name the same version", () => {
  const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { version: string };
  expect(readFileSync(join(root, "CITATION.cff"), "utf8")).toContain(`\nversion: ${version}\n`);
  const [, latest] = /^## \[(\d.*?)\]/m.exec(readFileSync(join(root, "CHANGELOG.md"), "utf8"))!;
  expect(latest).toBe(version);
});
