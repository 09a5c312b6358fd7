/** Compares and downloads a submission's files. */
import { zipSync } from "fflate";
import { zipContents } from "../attachments";

export type EditorFiles = Readonly<Record<string, string>>;

export function isSameCode(a: EditorFiles, b: EditorFiles): boolean {
  return Object.keys({ ...a, ...b }).every((name) => a[name] === b[name]);
}

/** Downloads the files as a zip that `raftlab submit-check` accepts. */
export function download(files: EditorFiles): void {
  const bytes = zipSync(zipContents(files));
  saveAs("submission.zip", new Blob([bytes as BlobPart], { type: "application/zip" }));
}

export function saveAs(name: string, contents: Blob): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(contents);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 1_000);
}
