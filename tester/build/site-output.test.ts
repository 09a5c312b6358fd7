import { posix } from "node:path";
import { readText } from "../base/read-text";
import { folderWith } from "./course-sources/course.fixture";
import { listFiles } from "./course-sources/list-files";
import { writeSite } from "./site-output";

const SITE = new Map([["kit.json.packed", Buffer.from("new")]]);

test("a site without checksums loses its other labs, and keeps the hosting's files and a released page", () => {
  const pages = { "labs/2b/README.html": "", "labs/2a/tips.html": "" };
  const folder = folderWith({ ...pages, "kit.json.packed": "old", CNAME: "", ".git/HEAD": "main" });
  const page = posix.join("labs/2a", "tips.md");
  expect(writeSite(folder, SITE, [page])).toContain(`  ${page}`);
  expect(listFiles(folder, ".")).toEqual(["./CNAME", "./SHA256SUMS", "./kit.json.packed", "./labs/2a/tips.html"]);
  expect(["kit.json.packed", ".git/HEAD"].map((path) => readText(folder, path))).toEqual(["new", "main"]);
});

test("a folder that holds grades isn't written", () => {
  const folder = folderWith({ "lab/grading.json": "{}" });
  expect(() => writeSite(folder, SITE, [])).toThrow(/look private: lab\. Move/);
});

test.each(["notes.txt", "tester/notes.txt", "kit.json.packed"])("a stray or edited %s stops the next site", (path) => {
  const folder = folderWith({ CNAME: "raft.example.edu", ".nojekyll": "", "labs/.DS_Store": "Bud1" });
  writeSite(folder, SITE, []);
  expect(() => writeSite(folderWith({ [path]: "the answer" }, folder), SITE, [])).toThrow(
    new RegExp(`1 \\| the answer\\n.*\\nexport const approvedFiles = \\["${path} \\w+"\\];$`),
  );
});
