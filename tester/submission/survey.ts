/** Lists a submission's files at every depth, to find code that isn't in the usual place. */
import { isSystemFile, OWN_FOLDER } from "./file-name";
import { listSorted, Refusal, type Path, type Tree } from "./tree";

const DEPTH_MAX = 16;
const FOLDERS_MAX = 300;

export const SURVEY_LIMITS = `The search covers only ${FOLDERS_MAX} folders, ${DEPTH_MAX} levels deep.`;

/** Folders that hold packages, the tester or tests. */
const SKIPPED: readonly string[] = ["node_modules", "vendor", "tester", OWN_FOLDER];

export interface Survey {
  /** The regular files, shallowest first. */
  files: Path[];
  /** False if a limit, a link or a path outside the archive may hide more files. */
  isComplete: boolean;
  /** Set if a limit kept a folder from being searched. */
  isCut?: true;
}

export function surveyFiles(tree: Tree, top: Path = []): Survey {
  const survey: Survey = { files: [], isComplete: tree.strays.length === 0 };
  const queue: Path[] = [top];
  // The queue grows during the loop.
  for (const folder of queue) {
    try {
      for (const { name, kind } of listSorted(tree, folder)) {
        if (name.startsWith(".") || isSystemFile(name) || SKIPPED.includes(name)) continue;
        if (kind === "file") survey.files.push([...folder, name]);
        else if (kind === "folder" && folder.length < DEPTH_MAX && queue.length < FOLDERS_MAX)
          queue.push([...folder, name]);
        else Object.assign(survey, { isComplete: false }, kind === "folder" && { isCut: true });
      }
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      survey.isComplete = false;
    }
  }
  return survey;
}
