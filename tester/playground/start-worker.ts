/** Starts a worker from the text of its script, without a network request. */
export function startWorker(script: string, name: "suite" | "runner" | "language"): Worker {
  const url = URL.createObjectURL(new Blob([script], { type: "text/javascript" }));
  const worker = new Worker(url, { name });
  // Release the URL on the first message, because the worker has loaded its script by then.
  worker.addEventListener("message", () => URL.revokeObjectURL(url), { once: true });
  return worker;
}
