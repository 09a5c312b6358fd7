import { join } from "node:path";
import { folderWith } from "../../build/course-sources/course.fixture";
import { typecheckCommand } from "./child-command";
import { buildChildLaunch } from "./launch";

test("a child may look for its package in a nearer node_modules that lacks it", () => {
  const course = folderWith({ "node_modules/typescript/package.json": "{}", "kit/node_modules/.bin/tsc": "" });
  const { args } = buildChildLaunch(typecheckCommand(join(course, "kit"), [], undefined), { kind: "process" });
  expect(args).toContain(`--allow-fs-read=${join(course, "kit/node_modules/typescript/package.json")}`);
});
