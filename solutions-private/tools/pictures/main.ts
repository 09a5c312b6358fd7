/** `make pictures`: draws the handouts' pictures anew, from runs of the reference. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { EXIT } from "../../../tester/run/outcome";
import { drawAll } from "./pictures";

/** @returns the exit code */
export async function drawPictures(): Promise<number> {
  const folder = kitRoot();
  for (const [file, text] of await drawAll()) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
    process.stdout.write(`${file}: ${Math.round(text.length / 1_000)} kB\n`);
  }
  return EXIT.pass;
}
