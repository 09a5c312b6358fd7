/** A checkpoint that lets long-running work resume. It is one JSON file, which is replaced atomically. */
import { tryReadJson } from "./read-text";
import { withFile } from "./machine-error";
import { writeWholeFile } from "./whole-file";

export class Checkpoint<State extends object> {
  /** @param kit a hash of the code that the state depends on */
  constructor(
    private readonly file: string,
    private readonly kit: string,
  ) {}

  /** Returns the saved state, or undefined if it is missing, corrupted or from a different kit. */
  read(): State | undefined {
    const stored = withFile(this.file, () => tryReadJson(this.file));
    const { kit, ...state } = (stored ?? {}) as { kit?: unknown };
    return kit === this.kit ? (state as State) : undefined;
  }

  write(state: State): void {
    writeWholeFile(this.file, `${JSON.stringify({ kit: this.kit, ...state })}\n`);
  }
}
