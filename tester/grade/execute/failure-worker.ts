/** The worker thread that explains failed tests. See failure.ts. */
import "../../load-course";
import { parentPort } from "node:worker_threads";
import { explainFailure } from "./failure";

parentPort!.on("message", (args: Parameters<typeof explainFailure>) =>
  parentPort!.postMessage(explainFailure(...args)),
);
