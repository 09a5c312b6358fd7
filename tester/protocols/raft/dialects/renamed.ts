/** A dialect in which terms are called epochs, and the RPCs have different names. */
import type { Law } from "../../../laws/law";
import { methodName, nameIn, type JsonText, type NodeId } from "../../../engine/trace/event";
import { parseJson } from "../../../engine/trace/json-text";
import { dialect } from "./dialect";

/** For each RPC, a pattern that matches any spelling of the paper's name, and the name that this dialect requires. */
const CALLS = [
  [/^request_?votes?$/i, "canvass"],
  [/^append_?entries$/i, "share"],
  [/^install_?snapshot$/i, "refresh"],
] as const;

function hasTerm(json: JsonText): boolean {
  const message = parseJson(json);
  return typeof message === "object" && message !== null && "term" in message;
}

/** Checks that messages don't use the paper's names. RPCs that aren't in the paper may have any name. */
const messagesHaveTheirNames: Law = {
  name: "messages-have-their-names",
  title: "Messages use this course's names",
  source: "specific to this course",
  often: "your code still uses the paper's names.",
  kind: "wrong result",
  watches: ["send", "answer"],
  fold: (run) => {
    const violation = (server: NodeId, action: string, got: string, expected: string) => ({
      what: `${nameIn(run, server)} ${action} ${got}, which is called ${expected} in this course.`,
      servers: [server],
      expected,
      got,
    });
    return (event) => {
      if ((event.kind !== "send" && event.kind !== "answer") || Math.max(event.server, event.to) >= run.servers)
        return undefined;
      const name = event.kind === "send" ? methodName(event.method) : "";
      const call = CALLS.find(([paper]) => paper.test(name));
      if (call !== undefined) return violation(event.server, "calls", name, call[1]);
      const usesCourseNames = !hasTerm(event.kind === "send" ? event.args : event.reply);
      return usesCourseNames ? undefined : violation(event.server, "sends a message with a field", "term", "epoch");
    };
  },
};

export const renamed = dialect({
  name: "raft-renamed",
  laws: [messagesHaveTheirNames],
  topics: { canvass: "vote", share: "log" },
  explanation:
    "RequestVote is called `canvass`, AppendEntries is called `share`, and InstallSnapshot is called `refresh`. In requests " +
    "and replies, the field `term` is called `epoch`. Rename the starter's two methods and the fields of their types to match.",
  after: { file: "labs/2a/README.md", find: "- **A server's term never goes back.**" },
});
