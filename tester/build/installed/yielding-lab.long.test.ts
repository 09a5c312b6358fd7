/** A course that made its own Lab 6, as the manual of version 0.8 suggested, gets nothing of the kit's. */
import { mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { readText } from "../../base/read-text";
import { runNode } from "../../cli/command.fixture";
import { folderWith } from "../course-sources/course.fixture";
import { listFiles } from "../course-sources/list-files";
import { LAUNCHER } from "../lab-scripts";
import { withoutOverriddenLab } from "./yielding-lab";

const SHIPPED = ["labs/2a/lab.ts", "labs/6a/README.md", "labs/6b/lab.ts", "labs/shared/members/laws.ts"];

test.each(["6a/lab.ts", "6c/lab.ts", "6/lab.ts", "shared/members/laws.ts"])("%s replaces the kit's lab", (path) => {
  expect(withoutOverriddenLab(SHIPPED, [`labs/${path}`])).toEqual(["labs/2a/lab.ts"]);
});

test.each(["6a/hidden/mine.ts", "6a/README.md", "7a/lab.ts"])("%s keeps the kit's lab", (path) => {
  expect(withoutOverriddenLab(SHIPPED, [`labs/${path}`])).toEqual(SHIPPED);
});

test("the manual's example works as labs/6a, and is handed out by default", async () => {
  const blocks = readText(kitRoot(), "docs/extending/a-lab.md").matchAll(
    /^```ts\n\/\/ labs\/[^/]+\/(\S+)\n([^]*?)^```/gm,
  );
  const own = Object.fromEntries([...blocks].map(([, path, text]) => [`labs/6a/${path}`, text]));
  const cwd = folderWith({
    ...own,
    "package.json": JSON.stringify({ dependencies: { raftlab: "*" } }),
    "raftlab.config.ts": 'export const scope = "auto";\n',
  });
  mkdirSync(join(cwd, "node_modules"));
  symlinkSync(kitRoot(), join(cwd, "node_modules/raftlab"), "junction");
  const run = (...args: string[]) => runNode([join(cwd, "node_modules/raftlab", LAUNCHER), ...args], { cwd });
  const listed = await run("list", "6");
  expect(listed).toMatchObject({ code: 0, stderr: "" });
  expect(listed.stdout.match(/^6\S+ +\d+/gm)).toEqual([expect.stringMatching(/^6a\/two-clerks +100$/)]);

  const out = folderWith({});
  expect(await run("handout", out)).toMatchObject({ code: 0 });
  const handed = listFiles(out, "labs").filter((path) => /^labs\/(6|shared\/members)/.test(path));
  expect(handed.sort()).toEqual([...Object.keys(own), "labs/6a/6a.test.ts", "labs/6a/README.md"].sort());
  expect(readText(out, "labs/6a/README.md")).toBe("# Lab 6A: a replicated counter\n");
});
