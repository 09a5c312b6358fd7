import { accessSync, constants } from "node:fs";
import { delimiter, join } from "node:path";

/** Finds a command on the PATH. Relative entries are skipped, since they depend on the working directory. */
export function which(name: string, { PATH = "" }: NodeJS.ProcessEnv): string | undefined {
  const folders = PATH.split(delimiter).filter((folder) => folder.startsWith("/"));
  return folders.map((folder) => join(folder, name)).find(isExecutable);
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
