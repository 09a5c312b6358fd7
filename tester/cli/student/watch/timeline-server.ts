/** Serves timelines on loopback. An editor can forward that port to a browser that can't open a container's files. */
import { randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { isForLocalhost, serveOnLoopback, type LoopbackServer } from "../../../base/loopback-server";

/** A timeline shows the student's code, so the machine's other users mustn't be able to guess its path. */
const pages = new Map<string, string>();
let served: LoopbackServer | undefined;

const REASONS = {
  403: "Watch mode serves timelines only at 127.0.0.1 or localhost, so open the address or the file that it prints when you press t.",
  404: "There is no timeline at this address, so open the full address that watch mode prints when you press t after a failure.",
};

function answer(request: IncomingMessage, response: ServerResponse): void {
  const refuse = (status: 403 | 404): void =>
    void response.writeHead(status, { "content-type": "text/plain; charset=utf-8" }).end(REASONS[status]);
  if (!isForLocalhost(request)) return refuse(403);
  const file = pages.get(request.url!.split("?")[0].slice(1));
  if (file === undefined) return refuse(404);
  readFile(file).then(
    (page) => response.writeHead(200, { "content-type": "text/html; charset=utf-8" }).end(page),
    () => refuse(404),
  );
}

/** Returns an address for a timeline's file. The server starts with the first one, and serves no other files. */
export async function serveTimeline(file: string): Promise<string> {
  served ??= await serveOnLoopback(answer, 0);
  const name = randomUUID();
  pages.set(name, file);
  return `${served.address}${name}`;
}
