/** Helpers that listen on sockets, and send and receive lines of JSON. */
import type { AddressInfo, Server } from "node:net";
import type { Readable, Writable } from "node:stream";
import { tryParseJson } from "../base/text/json";
import { readLines } from "../base/lines";

/** The maximum length of a line. It is large because a message may carry a whole log. */
const MESSAGE_MAX_BYTES = 256 * 1_048_576;

/** Starts listening, and returns the port. @throws Error if the system refuses the address or port */
export async function listen(server: Server, port: number, address = "127.0.0.1"): Promise<number> {
  await new Promise<void>((resolve, reject) => server.on("error", reject).listen(port, address, resolve));
  return (server.address() as AddressInfo).port;
}

export function sendJson(to: Writable, message: unknown): void {
  to.write(`${JSON.stringify(message)}\n`);
}

/**
 * Calls `onMessage` with each parsed line, or with undefined if it isn't JSON. It stops reading at a line that is too
 * long.
 */
export function onJson<Message>(
  from: Readable,
  onMessage: (message: Message) => void,
  onTooLong = (): void => undefined,
): void {
  readLines(from, MESSAGE_MAX_BYTES, (line) => onMessage(tryParseJson(line) as Message), onTooLong);
}
