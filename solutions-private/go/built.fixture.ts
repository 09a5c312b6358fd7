/** Builds a Go program for a lab part, and loads it into this process. */
import { inScratchFolder } from "../../tester/base/platform/scratch-folder";
import { labPart } from "../../tester/course/registry";
import type { Bootable } from "../../tester/engine/runtime/mailbox";
import { stageFiles } from "../../tester/grade/candidate/stage";
import { compileIn } from "../../tester/run/gate/compile-in-child";
import { loadProgram } from "../../tester/submission/load";

export function loaded(files: { name: string; text: string }[], lab: string): Promise<Bootable> {
  return built((folder) => stageFiles(files, folder), lab);
}

export function built(write: (folder: string) => void, lab: string): Promise<Bootable> {
  return inScratchFolder(async (folder) => {
    write(folder);
    const compiled = await compileIn({ kind: "none" }, folder, labPart(lab).role);
    if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
    return loadProgram(compiled.program);
  });
}
