import { open, Session, url, waitForDebugger, type Debugger } from "node:inspector";
import { SourceMap, type SourceMapPayload } from "node:module";
import type { Program } from "../../engine/runtime/program";
import { OWN_SOURCE, SUBMISSION_NAME } from "../../engine/runtime/entries";

/** The default port where editors and browsers look for a debug target. */
const PORT = 9229;

function printNotice(text: string): void {
  process.stderr.write(`tester: ${text}\n`);
}

/** Waits for a debugger, unless this process was started under one. */
function awaitDebugger(): void {
  if (url() !== undefined) return;
  open(PORT);
  if (url() === undefined) open(0);
  printNotice("waiting for a debugger: attach one to the address above from chrome://inspect or your editor");
  waitForDebugger();
}

/**
 * Pauses the attached debugger at the next line that the submission executes: a handler's first line, or the one after
 * an `await`. An in-process inspector session sets a breakpoint on every line, and removes them all at the first hit.
 * Stepping then works normally, and the run is unaffected.
 */
export class NextLineBreakpoint {
  private readonly session = new Session();
  private readonly breakpoints: string[] = [];
  private isHit = false;

  constructor(private readonly program: Program) {
    awaitDebugger();
  }

  arm(): void {
    const scripts = new Set<string>();
    this.session.connect();
    this.session.on("Debugger.scriptParsed", ({ params }) => {
      if (params.url === SUBMISSION_NAME && params.sourceMapURL) scripts.add(params.scriptId);
    });
    this.session.on("Debugger.paused", () => {
      this.isHit = true;
      this.clear();
    });
    this.session.post("Debugger.enable");
    for (const scriptId of scripts) this.setAll(scriptId);
  }

  disarm(): void {
    this.clear();
    this.session.disconnect();
    if (!this.isHit) printNotice("no line of the submission ran in that event, so there was nothing to stop at");
  }

  private setAll(scriptId: string): void {
    const map = new SourceMap(JSON.parse(this.program.map) as SourceMapPayload);
    const isInSubmission = ({ lineNumber, columnNumber }: Debugger.Location) => {
      const entry = map.findEntry(lineNumber, columnNumber ?? 0);
      return "originalSource" in entry && entry.originalSource.startsWith(OWN_SOURCE);
    };
    this.session.post("Debugger.getPossibleBreakpoints", { start: { scriptId, lineNumber: 0 } }, (error, found) => {
      if (error !== null) throw new Error(`can't set a breakpoint: ${error.message}`);
      for (const location of found.locations.filter(isInSubmission)) this.set(location);
    });
  }

  private set(location: Debugger.Location): void {
    this.session.post("Debugger.setBreakpoint", { location }, (error, set) => {
      if (error === null) this.breakpoints.push(set.breakpointId);
    });
  }

  private clear(): void {
    for (const breakpointId of this.breakpoints.splice(0)) {
      this.session.post("Debugger.removeBreakpoint", { breakpointId });
    }
  }
}
