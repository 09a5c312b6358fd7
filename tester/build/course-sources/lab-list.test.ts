import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { folderWith } from "./course.fixture";
import { withTexts } from "./lab-list";

test("a file that is a link is replaced too, so its private text stays out of the bundle", async () => {
  const elsewhere = folderWith({ "autumn (2).ts": 'console.log("private");' });
  const kit = folderWith({ "main.ts": 'import "./raftlab.config";' });
  symlinkSync(join(elsewhere, "autumn (2).ts"), join(kit, "raftlab.config.ts"));
  const plugins = [withTexts(kit, new Map([["raftlab.config.ts", 'console.log("public");']]))];
  const { outputFiles } = await build({ entryPoints: [join(kit, "main.ts")], bundle: true, write: false, plugins });
  expect(outputFiles[0].text.match(/private|public/g)).toEqual(["public"]);
});
