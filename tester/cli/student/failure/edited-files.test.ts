import { filesIn, folderWith } from "../../../grade/folder/files.fixture";
import { resolveEditedFiles } from "./edited-files";

const GRADED = { "client.ts": "// client\n", "raft.ts": "// raft\n", "server.ts": "// server\n" };

test.each(["server.ts", "starter/server.ts"])("a folder with only %s gets the other graded files", (name) => {
  const impl = resolveEditedFiles(folderWith({ [name]: "// fixed\n" }), folderWith(GRADED), undefined);
  expect(filesIn(impl)).toEqual({ ...GRADED, "server.ts": "// fixed\n" });
});

test("a folder with a new file is a whole submission", () => {
  const edited = { "raft.ts": "// fixed\n", "log.ts": "// log\n" };
  expect(filesIn(resolveEditedFiles(folderWith(edited), folderWith(GRADED), undefined))).toEqual(edited);
});
