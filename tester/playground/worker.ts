/** The entry point of the suite worker and the runner workers. A worker's name selects its role. */
import "../load-course";
import type { ToRunner, ToSuite } from "./messages";
import * as runner from "./runner";
import * as suite from "./suite";

addEventListener("message", ({ data }: MessageEvent) => {
  if (self.name === "runner") runner.hear(data as ToRunner);
  else suite.hear(data as ToSuite);
});
