import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { HANDOUT_PACKAGE, kitRoot } from "../../base/kit-root";
import { pagesOf } from "./links.fixture";
import { program } from "../../cli";
import { commandsIn, pathsIn, shortPathsIn, findUnknownArguments } from "./mentions";

const root = kitRoot();
const raftlab = program();
const unknownIn = (page: string): string[] => commandsIn(page).flatMap((words) => findUnknownArguments(raftlab, words));

// The changelog describes older versions.
describe.each(pagesOf(root).filter((page) => page !== "CHANGELOG.md"))("%s", (page) => {
  const text = readFileSync(join(root, page), "utf8");

  test("names only paths that exist", () => {
    expect(pathsIn(text).filter((path) => path !== HANDOUT_PACKAGE && !existsSync(join(root, path)))).toEqual([]);
  });

  test("names only commands and options that exist", () => expect(unknownIn(text)).toEqual([]));
});

// Without `withFileTypes`, Node would follow the circular link of a hostile program, forty levels deep.
const sources = ["tester", "labs", "starter", "solutions-private"].flatMap((folder) =>
  readdirSync(join(root, folder), { recursive: true, withFileTypes: true }).map(({ parentPath, name }) =>
    `/${relative(root, join(parentPath, name))}`.replaceAll("\\", "/"),
  ),
);

// The other pages also mention files that the reader creates.
test.each(pagesOf(root).filter((page) => /^(SECURITY|docs\/(internals|reference))/.test(page)))(
  "%s abbreviates only paths that exist",
  (page) => {
    const named = shortPathsIn(readFileSync(join(root, page), "utf8"));
    expect(named.filter((path) => !sources.some((source) => source.endsWith(`/${path}`)))).toEqual([]);
  },
);

test("paths are extracted from prose up to a placeholder, except those that the page creates", () => {
  const page = [
    "See `tester/a.ts`, labs/2a/README.md. Or `labs/2b/scenarios/NAME.ts`, `labs/<part>/` and `../labs/x`.",
    "Create `labs/2b/new.ts`:",
    "```ts\n// tester/b.ts\n```",
  ];
  expect(pathsIn(page.join("\n\n"))).toEqual(["tester/a.ts", "labs/2a/README.md", "labs/2b/scenarios"]);
});

test("a nonexistent command or option is detected", () => {
  const page = "raftlab is a kit. `raftlab grate x`, `raftlab live load --clients 2`\nnpx raftlab test --sed 1 # --no";
  expect(unknownIn(page)).toEqual(["grate", "--sed"]);
});
