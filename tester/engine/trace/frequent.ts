/**
 * Fast paths that create and encode the most frequent kinds of event. They return undefined for other kinds. A spread
 * or a loop would be several times slower. Fields must be in recorded order; a test checks the output against the
 * general functions.
 */
import type { EventData, TraceEvent } from "./event";

export function createFrequentEvent(n: number, atUs: number, event: EventData): TraceEvent | undefined {
  switch (event.kind) {
    case "fire":
      return { n, atUs, kind: "fire", server: event.server, timer: event.timer };
    case "arm":
      return { n, atUs, kind: "arm", server: event.server, timer: event.timer, delayUs: event.delayUs };
    case "disarm":
      return { n, atUs, kind: "disarm", server: event.server, timer: event.timer };
    case "send":
      return {
        n,
        atUs,
        kind: "send",
        server: event.server,
        to: event.to,
        call: event.call,
        method: event.method,
        args: event.args,
      };
    case "deliver":
      return { n, atUs, kind: "deliver", server: event.server, from: event.from, call: event.call, copy: event.copy };
    case "answer":
      return { n, atUs, kind: "answer", server: event.server, to: event.to, call: event.call, reply: event.reply };
    case "return":
      return { n, atUs, kind: "return", server: event.server, from: event.from, call: event.call };
    case "apply":
      return { n, atUs, kind: "apply", server: event.server, index: event.index, command: event.command };
    case "lose":
      return {
        n,
        atUs,
        kind: "lose",
        call: event.call,
        part: event.part,
        from: event.from,
        to: event.to,
        why: event.why,
      };
    case "noreply":
      return { n, atUs, kind: "noreply", server: event.server, to: event.to, call: event.call };
    case "save": {
      const { server, state, sizeBytes, snapshot, snapshotBytes, wrapped } = event;
      return { n, atUs, kind: "save", server, state, sizeBytes, snapshot, snapshotBytes, wrapped };
    }
    default:
      return undefined;
  }
}

export function encodeFrequentEvent(event: TraceEvent): string | undefined {
  switch (event.kind) {
    case "fire":
    case "disarm":
      return `{"n":${event.n},"atUs":${event.atUs},"kind":"${event.kind}","server":${event.server},"timer":${event.timer}}`;
    case "arm":
      return `{"n":${event.n},"atUs":${event.atUs},"kind":"arm","server":${event.server},"timer":${event.timer},"delayUs":${event.delayUs}}`;
    case "send":
      return `{"n":${event.n},"atUs":${event.atUs},"kind":"send","server":${event.server},"to":${event.to},"call":${event.call},"method":${JSON.stringify(event.method)},"args":${event.args}}`;
    case "deliver":
      return `{"n":${event.n},"atUs":${event.atUs},"kind":"deliver","server":${event.server},"from":${event.from},"call":${event.call},"copy":${event.copy}}`;
    case "answer":
      return `{"n":${event.n},"atUs":${event.atUs},"kind":"answer","server":${event.server},"to":${event.to},"call":${event.call},"reply":${event.reply}}`;
    case "return":
      return `{"n":${event.n},"atUs":${event.atUs},"kind":"return","server":${event.server},"from":${event.from},"call":${event.call}}`;
    case "apply":
      return `{"n":${event.n},"atUs":${event.atUs},"kind":"apply","server":${event.server},"index":${event.index},"command":${event.command}}`;
    default:
      return undefined;
  }
}
