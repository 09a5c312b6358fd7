import { kitRoot } from "../../base/kit-root";
import { loadLanguages } from "../../submission/languages";
import { buildRelease, type Release } from "../course-sources/release";
import { collectReadableFiles } from "./contents";
import { generateReadme } from "./readings";

test("a handout's README names only the released labs", () => {
  const release: Pick<Release, "root" | "labs"> = { root: kitRoot(), labs: ["2a"] };
  expect(new Set(generateReadme(release as Release).match(/Labs? \d\w*/g))).toEqual(new Set(["Lab 2A"]));
});

test.each([
  ["2a", "starter/raft.ts", "2b", ["2a"]],
  ["px-1", "starter/px/replica.ts", "px-1", ["3a", "px-1", "px-2"]],
])("a handout that begins with %s names that part, its file, and one first command", (first, file, own, labs) => {
  const files = collectReadableFiles(buildRelease(kitRoot(), labs), { packed: true });
  const textOf = (path: string): string => String(files.get(path));
  expect(textOf("README.md")).toContain(`submit \`${file}\`,`);
  expect(textOf("Makefile")).toContain(`\nEXAMPLE := ${first}\n`);
  expect(textOf("docs/students/own-tests.md")).toContain(`my-tests/${own}/follower-away.ts`);
  const pages = ["README.md", "docs/students/index.md", "docs/students/go.md", `labs/${first}/README.md`];
  expect(pages.map((page) => /^make [\w-]+|`make (watch|test)[\w-]*/m.exec(textOf(page))![0].replace("`", ""))).toEqual(
    pages.map(() => "make watch"),
  );
});

test("a course that accepts no Go hands out no page about it", () => {
  const spies = loadLanguages().map((language) => jest.spyOn(language, "recordedVersion").mockReturnValue(undefined));
  const files = collectReadableFiles(buildRelease(kitRoot(), ["2a"]), { packed: true });
  for (const spy of spies) spy.mockRestore();
  expect([...files].filter((file) => /\bgo\.md/.test(file.join())).map(([path]) => path)).toEqual([]);
});
