/** Keeps the paths in architecture.md, and the names of the folders, true to the code. */
import { readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { buildImportGraph } from "../import-rules";

const read = (file: string) => readFileSync(join(kitRoot(), file), "utf8");
const imports = buildImportGraph(kitRoot());

const paths = read("docs/internals/architecture.md")
  .split("\n\n")
  .map((block) => [...block.matchAll(/^- `(\w+)` \(`(\S+)`\)/gm)])
  .filter((items) => items.length > 0)
  .map((items) => items.map(([, name, file]) => ({ file: `tester/${file}`, name })));

test("architecture.md has the paths of the parent, the child, a walk and a grade", () => {
  expect(paths.map(([{ name }]) => name)).toEqual(["test", "serve", "runFollowUps", "grade"]);
});

test.each(paths.flat())("$file defines $name", ({ file, name }) => {
  expect(read(file)).toMatch(new RegExp(`(function|class|async|const) ${name}\\b`));
});

test.each(paths.flatMap((path) => path.slice(1).map((row, i) => ({ ...row, earlier: path.slice(0, i + 1) }))))(
  "an earlier file of its path uses $name",
  ({ file, name, earlier }) => {
    const importers = earlier.filter((row) => imports.get(row.file)!.includes(file));
    // A function is called, or else it is an item of a list such as `KINDS`.
    expect(importers.map((row) => read(row.file)).join("\n")).toMatch(
      new RegExp(`\\b${name}[(.]|= \\[.*\\b${name}\\b`),
    );
  },
);

/** Folders with one job wherever they are: a page's script, golden files, laws, and the code inside a realm. */
const SAME_JOB = ["page", "golden", "laws", "inside"];
/** A module's folder for one protocol, platform or command has the name of that subject. */
const SUBJECTS = ["raft", "vr", "px", "plain", "canvas", "moodle", "gradescope", "classroom50", "live", "grade"];

test("no two folders of different jobs share a name", () => {
  const folders = new Set(
    [...imports.keys()].filter((file) => file.startsWith("tester/")).map((file) => dirname(file)),
  );
  const shared = [...Map.groupBy([...folders], (folder) => basename(folder))].filter(([, all]) => all.length > 1);
  expect(shared.filter(([name]) => ![...SAME_JOB, ...SUBJECTS].includes(name))).toEqual([]);
});
