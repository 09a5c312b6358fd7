/** The worker thread that explains failed tests. See failure.ts. */
import "../../load-course";
import { parentPort } from "node:worker_threads";
import { failureOf } from "./failure";

parentPort!.on("message", (args: Parameters<typeof failureOf>) => parentPort!.postMessage(failureOf(...args)));
