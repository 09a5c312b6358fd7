/** How a submission leaves the page, and comes back. */
import { strFromU8, strToU8, unzipSync, zipSync } from "fflate";
import { FILE_NAME } from "../link";

/** Texts by file name. */
export type Files = Readonly<Record<string, string>>;

/** The `.ts` files among these, and those in zips: at the top or in `starter/`. */
export async function filesIn(chosen: readonly File[]): Promise<Files> {
  const files: Record<string, string> = {};
  for (const file of chosen) {
    const bytes = new Uint8Array(await file.arrayBuffer());
    const all = Object.entries(file.name.endsWith(".zip") ? unzipped(bytes) : { [file.name]: bytes });
    const starter = all.filter(([path]) => IN_STARTER.test(path));
    for (const [path, contents] of starter.length > 0 ? starter : all) {
      const name = path.replace(IN_STARTER, "");
      if (FILE_NAME.test(name)) files[name] = strFromU8(contents);
    }
  }
  return files;
}

const IN_STARTER = /^([^/]+\/)?starter\//;

/** A damaged zip has no files. */
function unzipped(bytes: Uint8Array): Record<string, Uint8Array> {
  try {
    return unzipSync(bytes, { filter: ({ name }) => name.endsWith(".ts") });
  } catch {
    return {};
  }
}

/** Hands the files to the person as a zip, which `raftlab submit-check` takes. */
export function download(files: Files): void {
  const bytes = zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)])));
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([bytes as BlobPart], { type: "application/zip" }));
  link.download = "submission.zip";
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 1_000);
}
