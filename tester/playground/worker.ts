/** The one script of the playground's workers. The name of a worker says what it does. */
import "../load-course";
import type { ToRunner, ToSuite } from "./messages";
import * as runner from "./runner";
import * as suite from "./suite";

addEventListener("message", ({ data }: MessageEvent) => {
  if (self.name === "runner") runner.hear(data as ToRunner);
  else suite.hear(data as ToSuite);
});
