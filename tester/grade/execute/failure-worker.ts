/** A thread of the grader that explains one failed test after the other: see failure-threads.ts. */
import "../../load-course";
import { parentPort } from "node:worker_threads";
import { failureOf } from "./failure";

parentPort!.on("message", (args: Parameters<typeof failureOf>) => parentPort!.postMessage(failureOf(...args)));
