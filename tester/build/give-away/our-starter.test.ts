/** `make docs` runs this test with GOLDEN=write, which pins the starter as it is. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { readFiles, readJson } from "../../base/read-text";
import { formatJsonFile } from "../../base/text/json";
import { listFiles } from "../course-sources/list-files";
import { isStudentFile } from "../handout/starter";
import { hashOfSource, isOurStarter } from "./our-starter";

const starter = readFiles(kitRoot(), listFiles(kitRoot(), "starter").filter(isStudentFile));

test("our starter's hashes are up to date; if not, run make docs", () => {
  const file = join(__dirname, "our-starter.json");
  const hashes = Object.fromEntries([...starter].map(([path, bytes]) => [path, hashOfSource(bytes)]));
  if (process.env.GOLDEN === "write") writeFileSync(file, formatJsonFile(hashes));
  expect(readJson(file)).toEqual(hashes);
});

test("a file is still ours with Windows's line ends, but not after an edit", () => {
  const text = String(starter.get("starter/versioned/protocol.ts"));
  const versions = [text.replaceAll("\n", "\r\n"), `${text}// more\n`];
  expect(hashOfSource(Buffer.from(versions[0]))).toBe(hashOfSource(Buffer.from(text)));
  expect(isOurStarter(Buffer.from(versions[1]))).toBe(false);
});
