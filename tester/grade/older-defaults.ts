/**
 * A course with defaults before 0.6 keeps its numbers, even where two routes differ. Each such place says so in one
 * line.
 */
import { line, shownLine } from "../base/text/shown";
import type { Listener } from "./listener";

export function noteOlderDefaults(difference: string, listener: Listener): void {
  listener.note(line`${shownLine(difference)} With defaults = "0.6" in raftlab.config.ts, they agree.`);
}
