/** Converts a server's exception into an error for jest, which then shows the line in the student's code. */
import { join } from "node:path";
import type { Thrown } from "../../engine/trace/event";

function sentenceOf({ how, code, text, todo }: Thrown): string {
  if (todo !== undefined) return `Not started: ${text.replace(/^Todo: /, "")}.`;
  if (how === "throw") return `The server threw ${text}`;
  if (how === "rejection") return `The server has an unhandled rejection: ${text}`;
  if (code === "no-handler") return `The test ${text}`;
  return `The server${code === "no-such-method" ? "" : ":"} ${text}`;
}

/** @param folder the absolute path of the submission */
export function errorOfServer(thrown: Thrown, folder: string): Error {
  const error = new Error(sentenceOf(thrown));
  const frames = thrown.frames.map((frame) =>
    frame.replace(/([^\s(]+)(:\d+:\d+\)?)$/, (_, file: string, place: string) => `${join(folder, file)}${place}`),
  );
  const ofTest = (error.stack ?? "").split("\n").filter((text) => /^\s+at .*\.ts:\d/.test(text));
  error.stack = [String(error), ...frames.map((frame) => `    ${frame}`), ...ofTest].join("\n");
  return error;
}
