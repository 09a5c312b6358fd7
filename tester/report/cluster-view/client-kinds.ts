/**
 * Labels the clients that aren't ordinary clerks, such as a service's auditor, in captions and pictures. The service
 * names each kind of client, and the client's `boot` event carries that name.
 */
import { nameOf, type NodeId, type TraceEvent } from "../../engine/trace/event";

/**
 * Matches a client's name such as `C4` and the word before it. It also matches JSON strings, which must stay unchanged.
 */
const CLIENT_NAME = /"(?:[^"\\]|\\.)*"|(\w+ )?\bC(\d+)\b/g;

export class ClientKinds {
  private readonly kinds = new Map<NodeId, string>();

  constructor(
    private readonly servers: number,
    events: readonly TraceEvent[] = [],
  ) {
    for (const event of events) this.take(event);
  }

  take(event: TraceEvent): void {
    if (event.kind === "boot" && event.server >= this.servers && event.runs !== undefined)
      this.kinds.set(event.server, event.runs);
  }

  /** Returns the service's name for this kind of client, or undefined for a clerk or a server. */
  of(node: NodeId): string | undefined {
    return this.kinds.get(node);
  }

  /** Returns the sentence with each non-clerk client's kind inserted before its name: `Auditor C0 crashes`. */
  addKinds(sentence: string): string {
    return sentence.replace(CLIENT_NAME, (text, before: string = "", number: string | undefined, at: number) => {
      const node = this.servers + Number(number);
      const kind = this.of(node);
      // Leave JSON strings, ordinary clerks, and names that already follow their kind.
      if (kind === undefined || before.toLowerCase() === `${kind.toLowerCase()} `) return text;
      const startsSentence = before === "" && (at === 0 || sentence.endsWith(". ", at));
      const word = startsSentence ? kind.charAt(0).toUpperCase() + kind.slice(1) : kind;
      return `${before}${word} ${nameOf(node, this.servers)}`;
    });
  }
}
