import { parseJson } from "../trace/json-text";
import { serversOf } from "./entries";
import type { Program } from "./program";
import { EffectChecker } from "./effects";
import { misuse, type Effect, type Mailbox } from "./mailbox";
import { toRunWarning } from "./node-warnings";
import { Positions } from "./source-map";
import { findTopPlace } from "../trace/stack-frame";

/**
 * Reads the effects (sends, saves, timers, errors and so on) that a program's servers report from inside their realms.
 * It validates them, and maps positions in the bundle back to the student's files. It works the same for every
 * JavaScript engine.
 */
export class EffectReader {
  private readonly positions: Positions;
  private readonly checker: EffectChecker;

  constructor({ map, replica, service }: Pick<Program, "map" | "replica" | "service">, isFrozen = false) {
    this.positions = new Positions(map);
    const servers = service && serversOf(service).map(([, { className }]) => className);
    this.checker = new EffectChecker(replica.className, servers, isFrozen);
  }

  /**
   * Returns the first `count` effects of an outbox. A malformed one ends the list with an error that blames the
   * submission.
   */
  read(outbox: Readonly<Record<number, unknown>>, count: unknown, onWarning?: Mailbox["onWarning"]): Effect[] {
    if (typeof count !== "number") return [misuse("its requests to the tester can't be read")];
    return this.checker.check(outbox, count, this.rewrite, ([, kind, frames]) => {
      const warning = toRunWarning(kind, this.frames(frames));
      if (warning !== undefined) onWarning?.(warning);
    });
  }

  /** Like {@link read}, for a list of effects in JSON. */
  readJson(text: string): Effect[] {
    const list = parseJson(text);
    // If the text isn't a list, a count that isn't a number makes `read` report that the effects can't be read.
    return Array.isArray(list) ? this.read(list, list.length) : this.read([], undefined);
  }

  /** Maps stack frames, one per line, to the student's files and lines. An empty string has no frames. */
  frames(text: string): string[] {
    return text === "" ? [] : this.positions.rewriteFrames(text.split("\n"));
  }

  /**
   * Returns a position such as `raft.ts:12:3` for each frame in `text`, or "" for a frame outside the student's code.
   */
  places(text: string): string[] {
    const lines = text.split("\n").slice(0, -1);
    return lines.map((line) => findTopPlace(this.frames(line)) ?? "");
  }

  /** Rewrites the positions in an error or a log line to the student's files and lines. */
  private readonly rewrite = (effect: Effect): Effect => {
    const { positions } = this;
    if (effect[0] === "log") return ["log", effect[1], positions.rewriteText(effect[2])];
    if (effect[0] !== "throw") return effect;
    const [kind, how, text, frames, lab, what] = effect;
    return [kind, how, positions.rewriteText(text), positions.rewriteFrames(frames.split("\n")).join("\n"), lab, what];
  };
}
