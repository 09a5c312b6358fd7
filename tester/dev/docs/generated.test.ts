/** Checks the generated docs against the code. `make docs` runs this test with GOLDEN=write, which regenerates them. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { helps } from "../../cli/help.fixture";
import { kitRoot } from "../../base/kit-root";
import { renderCommandsPage, withModules, withSteps } from "./generated";
import { renderApiPage, collectApi } from "./api-page";
import { labNames, labPart } from "../../course/registry";
import { labStepsOf } from "../../course/order-of-work";

const root = kitRoot();
const ARCHITECTURE = join(root, "docs", "internals", "architecture.md");
const COMMANDS = join(root, "docs", "reference", "commands.md");
const architecture = readFileSync(ARCHITECTURE, "utf8");

/** Compares a page with its expected text, or overwrites it if GOLDEN=write. */
function expectPage(file: string, text: string): void {
  if (process.env.GOLDEN === "write") writeFileSync(file, text);
  expect(readFileSync(file, "utf8")).toBe(text);
}

test("docs/internals/architecture.md shows the current folder structure", () =>
  expectPage(ARCHITECTURE, withModules(architecture)));

test("docs/reference/commands.md says what --help prints", () => {
  const pages = helps();
  expect(pages.size).toBeGreaterThan(10);
  expectPage(COMMANDS, renderCommandsPage(pages));
});

test.each(labNames())("labs/%s/README.md shows the steps of its lab.ts, whose tests all count", (lab) => {
  const readme = join(root, "labs", lab, "README.md");
  expect(labStepsOf(lab).length).toBeGreaterThan(1);
  expect(labStepsOf(lab)).toEqual(labPart(lab).steps);
  expectPage(readme, withSteps(readFileSync(readme, "utf8"), labStepsOf(lab)));
});

test("each folder of tester/ has a row in docs/internals/architecture.md", () => {
  const rooms = readdirSync(join(root, "tester"), { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(rooms.map(({ name }) => name).filter((name) => !architecture.includes(`| \`tester/${name}/\``))).toEqual([]);
});

test("the glossary defines each word once", () => {
  const glossary = readFileSync(join(root, "docs", "internals", "glossary.md"), "utf8");
  const words = [...glossary.matchAll(/^- \*\*(.+?)\*\*:/gm)].map(([, word]) => word);
  expect(words.length).toBeGreaterThan(20);
  expect(new Set(words).size).toBe(words.length);
});

test("docs/extending/api.md matches the API of raftlab/kit, and every export has a comment", () => {
  const surface = collectApi(root);
  expect(surface.map(({ name }) => name)).toEqual(expect.arrayContaining(["scenario", "gradeClass", "EventData"]));
  expectPage(join(root, "docs", "extending", "api.md"), renderApiPage(surface));
  expect(surface.filter(({ comment }) => comment === "").map(({ name }) => name)).toEqual([]);
});
