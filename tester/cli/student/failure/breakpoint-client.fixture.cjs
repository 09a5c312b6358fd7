/**
 * Test helper that acts as the editor in `node -r breakpoint-client.fixture.cjs cli.js replay … --in-process`.
 *
 * A worker thread debugs the main thread through the inspector protocol. Like VS Code, it pauses before each script
 * that has a source map, and sets a breakpoint at BREAKPOINT (`file:///…/raft.ts:12`). It prints the first hit.
 *
 * Without BREAKPOINT, it prints where the program pauses: the file and line, `this.me`, and the line after one step.
 */
const { Worker, isMainThread, workerData } = require("node:worker_threads");
const { Session } = require("node:inspector");
const { SourceMap } = require("node:module");
const { writeSync } = require("node:fs");

const LIMIT_MS = 30_000;

if (isMainThread) {
  const ready = new Int32Array(new SharedArrayBuffer(4));
  new Worker(__filename, { workerData: ready, execArgv: [] }).unref();
  // Delay the command until the debugger has attached, which needs the main thread's event loop.
  const { runMain } = require("node:module");
  require("node:module").runMain = async (...args) => {
    const beganAtMs = performance.now();
    while (Atomics.load(ready, 0) === 0) {
      if (performance.now() - beganAtMs > LIMIT_MS) throw new Error("the debugger didn't attach");
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
    runMain(...args);
  };
} else {
  const session = new Session();
  session.connectToMainThread();
  const ready = () => Atomics.store(workerData, 0, 1);
  if (process.env.BREAKPOINT) attach(session, ready);
  else watch(session, ready);
  // Keeps the thread alive.
  setInterval(() => undefined, 1_000);
}

/** Acts as an editor without breakpoints. */
function watch(session, ready) {
  const maps = new Map();
  let stops = 0;
  session.on("Debugger.scriptParsed", ({ params: { scriptId, sourceMapURL } }) => {
    if (!sourceMapURL?.startsWith("data:")) return;
    maps.set(scriptId, new SourceMap(JSON.parse(Buffer.from(sourceMapURL.split(",")[1], "base64").toString())));
  });
  session.on("Debugger.paused", ({ params: { callFrames } }) => {
    const [{ location, callFrameId, functionName }] = callFrames;
    const entry = maps.get(location.scriptId)?.findEntry(location.lineNumber, location.columnNumber);
    session.post("Debugger.evaluateOnCallFrame", { callFrameId, expression: "this.me" }, (_, { result }) => {
      const place = `${entry?.originalSource ?? "elsewhere"}:${entry?.originalLine + 1}`;
      writeSync(2, `stop ${++stops} in ${functionName}, ${place}, me ${result.value}\n`);
      session.post(stops === 1 ? "Debugger.stepOver" : "Debugger.resume");
    });
  });
  session.post("Debugger.enable", ready);
}

function attach(session, ready) {
  const [, file, line] = /^(.*):(\d+)$/.exec(process.env.BREAKPOINT);
  let isSet = false;
  let isHit = false;
  session.on("Debugger.scriptParsed", ({ params: { url, sourceMapURL } }) => {
    if (isSet || url !== "submission.js" || !sourceMapURL) return;
    isSet = true;
    const map = JSON.parse(Buffer.from(sourceMapURL.split(",")[1], "base64").toString());
    session.post("Debugger.setBreakpointByUrl", { url, ...placeOf(new SourceMap(map), file, Number(line)) });
  });
  session.on("Debugger.paused", ({ params: { callFrames, hitBreakpoints } }) => {
    if (!isHit && hitBreakpoints?.length && callFrames[0].functionName !== "") {
      isHit = true;
      writeSync(2, `hit in ${callFrames[0].functionName}\n`);
    }
    session.post("Debugger.resume");
  });
  session.post("Debugger.enable");
  session.post(
    "Debugger.setInstrumentationBreakpoint",
    { instrumentation: "beforeScriptWithSourceMapExecution" },
    ready,
  );
}

/** Returns the first generated position of a source line. Node's SourceMap only maps in the other direction. */
function placeOf(map, file, line) {
  for (let row = 0; row < 100_000; row++) {
    for (let column = 0; column < 200; column++) {
      const entry = map.findEntry(row, column);
      if (entry.originalSource === file && entry.originalLine === line - 1 && entry.generatedLine === row) {
        return { lineNumber: row, columnNumber: entry.generatedColumn };
      }
    }
  }
  throw new Error(`${file}:${line} isn't in the script`);
}
