/** Compares and downloads a submission's files. */
import { zip } from "fflate";
import { find } from "../../report/element";
import { zipContents } from "../attachments";
import type { FileTexts } from "../file-texts";

export function isSameCode(a: FileTexts, b: FileTexts): boolean {
  return Object.keys({ ...a, ...b }).every((name) => a[name] === b[name]);
}

/** Downloads the files as a zip that `raftlab submit-check` accepts. fflate compresses large files in workers. */
export async function download(files: FileTexts): Promise<void> {
  const progress = find("zipping");
  if (!progress.hidden) return;
  progress.hidden = false;
  try {
    const bytes = await new Promise((resolve, reject) =>
      zip(zipContents(files), { consume: true }, (error, zipped) => (error ? reject(error) : resolve(zipped))),
    );
    saveAs("submission.zip", new Blob([bytes as BlobPart], { type: "application/zip" }));
  } catch (error) {
    alert(`Can't create the zip: ${String(error)}. Remove a large attachment, and try again.`);
  } finally {
    progress.hidden = true;
  }
}

export function saveAs(name: string, contents: Blob): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(contents);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 1_000);
}
