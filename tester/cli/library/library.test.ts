import { join } from "node:path";
import { writeTexts } from "../../base/platform/files";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import type { ClassOptions } from "../../run/library";
import { library } from "./library";

/** Grades a class of one. `out` is relative to the folder that contains the class. */
function gradeWith({ out = "grades", ...options }: Partial<ClassOptions>): Promise<unknown> {
  return inScratchFolder((folder) => {
    writeTexts(folder, { "notes.txt": "" });
    writeTexts(join(folder, "class", "ada"), { "raft.ts": "" });
    return library.gradeClass(join(folder, "class"), { sandbox: "none", ...options, out: join(folder, out) });
  });
}

test.each([
  [{ timeZone: "Mars" }, 'In gradeClass, timeZone takes a name such as Europe/Berlin or UTC, not "Mars".'],
  [{ due: "soon" }, /^In gradeClass, due takes a time, .* not "soon"\.$/],
  [{ latePenalty: 10 }, /^In gradeClass, the late penalty needs a deadline\..* or add due\./],
  [{ out: "class/grades" }, /^In gradeClass, out .*grades is inside the folder of submissions/],
  [{ out: "notes.txt" }, /^In gradeClass, out .*notes\.txt is a file/],
  [{ signal: {} as AbortSignal }, "gradeClass, signal must be an AbortSignal"],
  [{ sandbox: "jail" }, 'gradeClass, sandbox must be "strict", "process", "none" or "auto"'],
])("gradeClass reports %j under the option's own name", async (options, message) => {
  await expect(gradeWith(options)).rejects.toThrow(message);
});

test("run rejects a file in place of a folder", async () => {
  await expect(library.run(__filename, "2a/lone-server")).rejects.toThrow("is a file. Pass the submission's folder.");
});
