import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { folderWith } from "../grade/folder/files.fixture";
import { withUnixLineEnds } from "./line-ends";

test.each([
  ["CRLF", Buffer.from("a\r\nb\r\n")],
  ["both line ends", Buffer.from("a\r\nb\n")],
  ["Windows-1252", Buffer.from("Zoë\r\n", "latin1")],
  ["UTF-16", Buffer.from("a\r\n\u0a0d", "utf16le")],
  ["a lone carriage return", Buffer.from("a\r\r\n")],
])("a file with %s becomes what git stores", (_what, bytes) => {
  const cwd = folderWith({ ".gitattributes": "* text=auto eol=lf\n" });
  writeFileSync(join(cwd, "file"), bytes);
  const stored = execFileSync("sh", ["-c", "git init -q && git add file && git show :file"], { cwd, stdio: "pipe" });
  expect(withUnixLineEnds(bytes)).toEqual(stored);
});
