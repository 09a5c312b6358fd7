/** A checkpoint that lets long-running work resume. It is one JSON file, which is replaced atomically. */
import { existsSync, readFileSync } from "node:fs";
import { withFile } from "./machine-error";
import { tryParseJson } from "./text/json";
import { writeWholeFile } from "./whole-file";

export class Checkpoint<State extends object> {
  /** @param kit a hash of the code that the state depends on */
  constructor(
    private readonly file: string,
    private readonly kit: string,
  ) {}

  /** Returns the saved state, or undefined if it is missing, corrupted or from a different kit. */
  read(): State | undefined {
    if (!existsSync(this.file)) return undefined;
    const stored = tryParseJson(withFile(this.file, () => readFileSync(this.file, "utf8")));
    const { kit, ...state } = (stored ?? {}) as { kit?: unknown };
    return kit === this.kit ? (state as State) : undefined;
  }

  write(state: State): void {
    writeWholeFile(this.file, `${JSON.stringify({ kit: this.kit, ...state })}\n`);
  }
}
