/** Cases that are kept: each was a fault of the kit's once, or stands for many. One JSON file a case, a folder a boundary. */
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { writeWholeFile } from "../../base/whole-file";
import { kitRoot } from "../../base/kit-root";
import { BOUNDARIES, type Drawn } from "./boundaries";
import type { Answer } from "./case-process";
import { jsonFile } from "../../base/text/json";

const FOLDER = join("tester", "dev", "fuzz", "corpus");

/** Its own name, and what it is. */
export interface Kept extends Drawn {
  file: string;
}

export function keptCases(): Kept[] {
  return BOUNDARIES.flatMap((boundary) => {
    const folder = join(kitRoot(), FOLDER, boundary.name);
    const names = existsSync(folder) ? readdirSync(folder).sort() : [];
    return names.map((name) => {
      const { input } = JSON.parse(readFileSync(join(folder, name), "utf8")) as { input: unknown };
      return { file: `${boundary.name}/${name}`, boundary, input };
    });
  });
}

/** Keeps a case that showed a fault, unless there is one of the same fault. @returns its file, relative to the kit's folder */
export function keep({ boundary, input }: Drawn, { finding, told = "" }: Answer): string {
  // The same fault has the same place in the code.
  const place = /^\s+at .*$/m.exec(told)?.[0] ?? "";
  const name = createHash("sha256").update(`${finding}${place}`).digest("hex").slice(0, 8);
  const file = join(FOLDER, boundary.name, `${name}.json`);
  const text = jsonFile({ why: finding, input });
  if (!existsSync(join(kitRoot(), file))) writeWholeFile(join(kitRoot(), file), text);
  return file;
}
