/**
 * The entry point of the suite worker and the runner workers. A worker's name selects its role.
 *
 * The playground compiles with esbuild's WebAssembly build. That is its largest download, but another compiler would
 * produce another script. With this one, a trace has the same hash as on the command line, and a test checks that.
 */
import "../load-course";
import type { ToRunner, ToSuite } from "./messages";
import * as runner from "./runner";
import * as suite from "./suite";

addEventListener("message", ({ data }: MessageEvent) => {
  if (self.name === "runner") runner.handleMessage(data as ToRunner);
  else suite.handleMessage(data as ToSuite);
});
