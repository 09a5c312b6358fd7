import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { pagesOf } from "./links.fixture";
import { findUntestedCommands, matchesShownOutput, parseShellBlocks } from "./shell-block";

const read = (page: string): string => readFileSync(join(kitRoot(), page), "utf8");

test("parses commands, their output, and skip reasons", () => {
  const page = ["```sh\nmake x\nmake y\n```\n\n```text\nx\n```", "<!-- not run: slow -->\n\n```sh\nmake z\n```"];
  expect(parseShellBlocks(page.join("\n\nThen:\n\n"))).toEqual([
    { commands: ["make x", "make y"], output: "x\n" },
    { commands: ["make z"], notRun: "slow" },
  ]);
});

test("an ellipsis matches output that varies", () => {
  expect(matchesShownOutput("a … c\n…\nz\n", "a b c\nd\ne\nz\n")).toBe(true);
  expect(matchesShownOutput("a … c\n", "a b c\nd\n")).toBe(false);
  expect(matchesShownOutput("a.c", "abc")).toBe(false);
});

test.each(pagesOf(kitRoot()))("%s has its commands in blocks that a test runs", (page) => {
  expect(findUntestedCommands(read(page))).toEqual([]);
});

const FAILURE = /^FAILED {2}[\s\S]*?(?=^```)/m;

test("labs/2a/README.md explains the failure of docs/students/running-tests.md line by line", () => {
  const [printed] = FAILURE.exec(read("docs/students/running-tests.md"))!;
  const [explained] = FAILURE.exec(read("labs/2a/README.md"))!;
  const column = explained.split("\n")[0].indexOf("the test that");
  const shown = explained.split("\n").map((line) => line.slice(0, column).trimEnd());
  const missing = shown.filter((line) => !printed.split("\n").some((each) => matchesShownOutput(line, each)));
  expect(missing.filter((line) => line.trim() !== "…")).toEqual([]);
});
