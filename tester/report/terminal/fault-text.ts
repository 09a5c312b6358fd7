/**
 * Formats the message for a command that ended without a verdict because of a problem on the tester's side. "Fault"
 * here means such a problem, not a fault injected into a run.
 */
import { posix } from "node:path";
import { originalPositionFor, TraceMap } from "@jridgewell/trace-mapping";
import { GAP_ADVICE } from "../../base/fault";
import { line, shown, type Shown } from "../../base/text/shown";
import type { SuiteResult } from "../../run/result";
import { kitRoot } from "../../base/kit-root";
import { BUILT } from "../../base/outputs";
import { readTextOrEmpty } from "../../base/read-text";

/** A fault without a known cause is a bug in the kit. */
export function faultLine(text: string, cause?: SuiteResult["faultCause"]): Shown {
  if (cause === undefined) return line`tester: an error in raftlab, not in your code: ${shown(withSourceFrames(text))}`;
  return line`tester: ${shown(cause === "gap" ? `${text} ${GAP_ADVICE}` : text)}`;
}

/** Matches a frame's location in a bundle. In a sandbox, the bundle has another folder, or none. */
const LOCATION = /(?<=^ +at (?:.*? \()?)(?:[^(\n]*\.raftlab[\\/])?([\w-]+\.js):(\d+):(\d+)/gm;

/** Only a checkout has source maps. */
function readMap(bundle: string): TraceMap | undefined {
  const text = readTextOrEmpty(kitRoot(), BUILT, `${bundle}.map`);
  return text === "" ? undefined : new TraceMap(text);
}

/**
 * Translates the kit's own stack frames from its bundles to its sources. Node's `--enable-source-maps` would read the
 * maps at every start, and a sandboxed child can't read them at all.
 *
 * Returns a text whose stack frames name source files, relative to the kit. A frame without a map is unchanged.
 */
export function withSourceFrames(text: string): string {
  const maps = new Map<string, TraceMap | undefined>();
  return text.replace(LOCATION, (location, bundle: string, line: string, column: string) => {
    if (!maps.has(bundle)) maps.set(bundle, readMap(bundle));
    const map = maps.get(bundle);
    const found = map && originalPositionFor(map, { line: Number(line), column: Number(column) - 1 });
    return found?.source ? `${posix.join(BUILT, found.source)}:${found.line}:${found.column + 1}` : location;
  });
}
