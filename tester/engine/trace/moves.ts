/**
 * The moves that a user can make on a cluster in the playground, and their syntax in a token: `w300_x2_w50_b2`.
 *
 * A student can keep a list of moves as a token or a test. That test must stay meaningful after she fixes her bug, and
 * must never fail a correct program. So a move names nothing that is specific to one program. It identifies a message
 * by its position, such as the latest from S0 to S1. To fire a timer, it lets a server's clock run ahead until the
 * server sends something, which also works for a server that polls `Date.now()`.
 *
 * Moves aren't a list of steps (steps.ts). They can be written as steps only by playing them on one program, and that
 * list says nothing about the student's next version. Stored tokens and saved tests would change their meaning, so both
 * formats stay.
 */
import { bytesToHex, hexToBytes, utf8ToBytes } from "@noble/hashes/utils.js";
import type { Json } from "./json-value";
import type { NodeId } from "./event";

/** The letter for each kind of move, grouped by the fields that follow the letter. */
const AT_NODE = {
  crash: "x",
  restart: "b",
  pause: "p",
  resume: "r",
  timeOut: "t",
  command: "c",
  snapshot: "s",
  disconnect: "i",
  reconnect: "j",
} as const;
const AT_LINK = { cut: "k", cutOneWay: "o", mend: "m" } as const;
const AT_MESSAGE = { hold: "h", drop: "d" } as const;
const AT_HELD = { release: "f", discard: "l" } as const;
const LETTERS = { ...AT_NODE, ...AT_LINK, ...AT_MESSAGE, ...AT_HELD, wait: "w", heal: "a", clerk: "n", ask: "q" };

/** One action of the user. Only a wait advances the clock. */
export type Move =
  | { kind: "wait"; us: number }
  | { kind: keyof typeof AT_NODE; node: NodeId }
  /** `cut` and `mend` apply to both directions. */
  | { kind: keyof typeof AT_LINK; from: NodeId; to: NodeId }
  /** A move on one message. `newer` identifies the message: it counts the messages sent after it on the same link. */
  | { kind: keyof typeof AT_MESSAGE; from: NodeId; to: NodeId; newer: number }
  /**
   * A move on a held message. The field `hold` says which earlier `hold` move caught it, counting those moves from 0.
   */
  | { kind: keyof typeof AT_HELD; hold: number }
  | { kind: "heal" }
  /** Adds a clerk. `client` names one of the service's other client classes, or is "" for the default. */
  | { kind: "clerk"; client: string }
  | { kind: "ask"; node: NodeId; op: string; args: Json[] };

/** The maximum total length of all waits. */
export const BY_HAND_MAX_US = 120_000_000;

/** Encodes moves using only letters, digits, `_`, `.` and `-`, which are safe in shells, file names and URLs. */
export function formatMoves(moves: readonly Move[]): string {
  return moves.map((move) => `${LETTERS[move.kind]}${fieldsOf(move).join(".")}`).join("_");
}

function fieldsOf(move: Move): (string | number)[] {
  if (move.kind === "wait") return [move.us / 1_000];
  if (move.kind === "clerk") return move.client === "" ? [] : [encodeValue(move.client)];
  if (move.kind === "ask") return [move.node, ...[move.op, ...move.args].map(encodeValue)];
  if ("node" in move) return [move.node];
  if ("hold" in move) return [move.hold];
  if ("newer" in move) return [move.from, move.to, move.newer];
  return "from" in move ? [move.from, move.to] : [];
}

const WORD = /^[A-Za-z0-9]+$/;

/**
 * Encodes a value. An alphanumeric string is written as is, and anything else as a hyphen followed by its JSON in hex.
 */
export function encodeValue(value: Json): string {
  return typeof value === "string" && WORD.test(value) ? value : `-${bytesToHex(utf8ToBytes(JSON.stringify(value)))}`;
}

/** Parses the output of {@link formatMoves}. Returns undefined for any other text. */
export function parseMoves(text: string): Move[] | undefined {
  const moves = text.split("_").map(parseMove);
  if (!moves.every((move) => move !== undefined)) return undefined;
  const waitedUs = moves.reduce((sum, move) => sum + (move.kind === "wait" ? move.us : 0), 0);
  return waitedUs <= BY_HAND_MAX_US ? moves : undefined;
}

function parseMove(text: string): Move | undefined {
  if (/^w\d+(\.\d{1,3})?$/.test(text)) return { kind: "wait", us: Math.round(Number(text.slice(1)) * 1_000) };
  if (text === LETTERS.heal) return { kind: "heal" };
  if (text.startsWith(LETTERS.clerk)) {
    const client = text === LETTERS.clerk ? "" : decodeValue(text.slice(1));
    return typeof client === "string" ? { kind: "clerk", client } : undefined;
  }
  if (/^q\d{1,6}\./.test(text)) return parseAsk(text.slice(1).split("."));
  return /^[a-z]\d{1,6}(\.\d{1,6})*$/.test(text)
    ? parseNumberedMove(text[0], text.slice(1).split(".").map(Number))
    : undefined;
}

function parseNumberedMove(letter: string, [first, ...more]: readonly number[]): Move | undefined {
  const kindIn = <Kind extends string>(letters: Readonly<Record<Kind, string>>, count: number): Kind | undefined =>
    (Object.keys(letters) as Kind[]).find((kind) => letters[kind] === letter && more.length + 1 === count);
  const atNode = kindIn(AT_NODE, 1);
  const atHeld = kindIn(AT_HELD, 1);
  const atLink = kindIn(AT_LINK, 2);
  const atMessage = kindIn(AT_MESSAGE, 3);
  if (atNode !== undefined) return { kind: atNode, node: first };
  if (atHeld !== undefined) return { kind: atHeld, hold: first };
  if (atLink !== undefined) return { kind: atLink, from: first, to: more[0] };
  return atMessage && { kind: atMessage, from: first, to: more[0], newer: more[1] };
}

function parseAsk([node, ...texts]: readonly string[]): Move | undefined {
  const [op, ...args] = texts.map(decodeValue);
  if (typeof op !== "string" || !args.every((arg) => arg !== undefined)) return undefined;
  return { kind: "ask", node: Number(node), op, args };
}

export function decodeValue(text: string): Json | undefined {
  if (WORD.test(text)) return text;
  if (!text.startsWith("-")) return undefined;
  try {
    return JSON.parse(new TextDecoder().decode(hexToBytes(text.slice(1)))) as Json;
  } catch {
    return undefined;
  }
}
