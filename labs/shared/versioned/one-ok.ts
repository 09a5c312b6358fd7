/**
 * The law that forbids a duplicate table, in which a server remembers its clerks' requests. The tester can't see a
 * server's memory, but it can see the effect of such a table.
 */
import { lawOnHistory, show, type Line } from "./history";
import { STORE } from "./store";

/**
 * Checks that a server never replies OK to a repeated put, which would mean that it deduplicated the put or applied it
 * twice. Programs with their own message formats come from courses that may allow duplicate tables in the replicated
 * and sharded stores, so for them this law checks only the single-server store.
 */
export function oneOkPerVersion(server: string): ReturnType<typeof lawOnHistory> {
  return lawOnHistory(
    "A version is accepted only once",
    (history) => {
      if (history.run.hasOwnMessages && server !== STORE.className) return {};
      const accepted = new Map<string, Line>();
      return {
        answered(call, answer) {
          if (call.method !== `${server}.put` || answer.reply.status !== "OK") return undefined;
          const { key, version } = call.args;
          if (typeof key !== "string" || typeof version !== "number") return undefined;
          const line = history.lineOfCall(call);
          const earlier = accepted.get(JSON.stringify([key, version]));
          if (earlier === undefined) {
            accepted.set(JSON.stringify([key, version]), line);
            return;
          }
          return {
            what: `${history.run.nameOf(answer.server)} accepted a second put of ${show(key)} with version ${show(version)}.`,
            expected: "ErrVersion",
            got: "OK",
            ...history.evidence([], [earlier, { ...line, text: `${line.text} again` }]),
          };
        },
      };
    },
    { kind: "wrong result" },
  );
}
