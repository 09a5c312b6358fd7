/**
 * Fast paths that create and encode the most frequent kinds of event. They return undefined for other kinds. A spread
 * or a loop would be several times slower. Fields must be in recorded order; a test checks the output against the
 * general functions.
 */
import type { EventData, TraceEvent } from "./event";

export function frequentEvent(n: number, atUs: number, it: EventData): TraceEvent | undefined {
  switch (it.kind) {
    case "fire":
      return { n, atUs, kind: "fire", server: it.server, timer: it.timer };
    case "arm":
      return { n, atUs, kind: "arm", server: it.server, timer: it.timer, delayUs: it.delayUs };
    case "disarm":
      return { n, atUs, kind: "disarm", server: it.server, timer: it.timer };
    case "send":
      return { n, atUs, kind: "send", server: it.server, to: it.to, call: it.call, method: it.method, args: it.args };
    case "deliver":
      return { n, atUs, kind: "deliver", server: it.server, from: it.from, call: it.call, copy: it.copy };
    case "answer":
      return { n, atUs, kind: "answer", server: it.server, to: it.to, call: it.call, reply: it.reply };
    case "return":
      return { n, atUs, kind: "return", server: it.server, from: it.from, call: it.call };
    case "apply":
      return { n, atUs, kind: "apply", server: it.server, index: it.index, command: it.command };
    case "lose":
      return { n, atUs, kind: "lose", call: it.call, part: it.part, from: it.from, to: it.to, why: it.why };
    case "noreply":
      return { n, atUs, kind: "noreply", server: it.server, to: it.to, call: it.call };
    case "save": {
      const { server, state, sizeBytes, snapshot, snapshotBytes, wrapped } = it;
      return { n, atUs, kind: "save", server, state, sizeBytes, snapshot, snapshotBytes, wrapped };
    }
    default:
      return undefined;
  }
}

export function frequentLine(it: TraceEvent): string | undefined {
  switch (it.kind) {
    case "fire":
    case "disarm":
      return `{"n":${it.n},"atUs":${it.atUs},"kind":"${it.kind}","server":${it.server},"timer":${it.timer}}`;
    case "arm":
      return `{"n":${it.n},"atUs":${it.atUs},"kind":"arm","server":${it.server},"timer":${it.timer},"delayUs":${it.delayUs}}`;
    case "send":
      return `{"n":${it.n},"atUs":${it.atUs},"kind":"send","server":${it.server},"to":${it.to},"call":${it.call},"method":${JSON.stringify(it.method)},"args":${it.args}}`;
    case "deliver":
      return `{"n":${it.n},"atUs":${it.atUs},"kind":"deliver","server":${it.server},"from":${it.from},"call":${it.call},"copy":${it.copy}}`;
    case "answer":
      return `{"n":${it.n},"atUs":${it.atUs},"kind":"answer","server":${it.server},"to":${it.to},"call":${it.call},"reply":${it.reply}}`;
    case "return":
      return `{"n":${it.n},"atUs":${it.atUs},"kind":"return","server":${it.server},"from":${it.from},"call":${it.call}}`;
    case "apply":
      return `{"n":${it.n},"atUs":${it.atUs},"kind":"apply","server":${it.server},"index":${it.index},"command":${it.command}}`;
    default:
      return undefined;
  }
}
