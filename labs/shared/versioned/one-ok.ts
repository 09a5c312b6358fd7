/** The law that forbids a table of clerks. The tester can't see a server's memory, but it sees what that memory is for. */
import { lawOnHistory, show, type Line } from "./history";
import { STORE } from "./store";

/**
 * A server that says OK to a repeated put has recognized it, or has written it twice. A program with messages of its own may be
 * of a course that forbids only the single store to recognize one.
 */
export function oneOkAVersion(server: string): ReturnType<typeof lawOnHistory> {
  return lawOnHistory("A version is accepted only once", (history) => {
    if (history.run.hasOwnMessages && server !== STORE.className) return {};
    const accepted = new Map<string, Line>();
    return {
      answered(call, answer) {
        if (call.method !== `${server}.put` || answer.reply.status !== "OK") return undefined;
        const { key, version } = call.args;
        if (typeof key !== "string" || typeof version !== "number") return undefined;
        const line = history.lineOfCall(call);
        const earlier = accepted.get(JSON.stringify([key, version]));
        if (earlier === undefined) return void accepted.set(JSON.stringify([key, version]), line);
        return {
          what: `${history.run.nameOf(answer.server)} accepts a second put of ${show(key)} with version ${show(version)}.`,
          expected: "ErrVersion",
          got: "OK",
          ...history.evidence([], [earlier, { ...line, text: `${line.text} again` }]),
        };
      },
    };
  });
}
