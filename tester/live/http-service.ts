/** The HTTP interface of a live cluster: its service, and control routes that require the secret. */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { isForLocalhost } from "../base/loopback-server";
import type { ClerkRequest } from "../engine/trace/operations";
import type { Clerks, LogClient } from "./clients";
import { listen } from "./sockets";

/** The maximum size of a request body, in bytes. */
const BODY_MAX = 1_048_576;
/** The timeout for a request. An operation that times out may still take effect later. */
const TIMEOUT_MS = 10_000;

export interface HttpAnswer {
  status: number;
  text: string;
  type?: string;
}

export const answer = (status: number, text: string): HttpAnswer => ({ status, text: `${text}\n` });

interface HttpRequest {
  method: string;
  path: string[];
  /** The value of the `x-secret` header, or else of `?secret=`. */
  secret: string | undefined;
  body: string;
  /** Set by `?wait`: the client wants no timeout. */
  waits: boolean;
}

/** Handles a request, or returns undefined to pass it to the next handler. */
export type HttpHandler = (
  request: HttpRequest,
  response: ServerResponse,
) => Promise<HttpAnswer | undefined> | HttpAnswer | undefined;

function headersOf(type = "text/plain; charset=utf-8"): Record<string, string> {
  return { "content-type": type, "cache-control": "no-store" };
}

const TIMED_OUT = answer(
  504,
  "The request timed out. A majority of the servers may be unreachable. The operation may still take effect later.",
);

function withTimeout(result: Promise<HttpAnswer>): Promise<HttpAnswer> {
  let timer: NodeJS.Timeout;
  const late = new Promise<HttpAnswer>((resolve) => (timer = setTimeout(() => resolve(TIMED_OUT), TIMEOUT_MS)));
  return Promise.race([result, late]).finally(() => clearTimeout(timer));
}

/** Sends the headers at once, because a browser gives up on a request that has none after some minutes. */
async function respondWhenReady(text: Promise<string>, response: ServerResponse): Promise<undefined> {
  response.writeHead(200, headersOf()).flushHeaders();
  response.end(await text);
}

export function keyValueHandler(clerks: Clerks): HttpHandler {
  return ({ method, path: [resource, key, verb, ...rest], body, waits }, response) => {
    if (resource !== "kv" || key === undefined || rest.length > 0) return undefined;
    const operate = (request: ClerkRequest): ReturnType<HttpHandler> => {
      const done = clerks.operate(request).then((value) => value ?? "ok\n");
      return waits ? respondWhenReady(done, response) : withTimeout(done.then((text) => ({ status: 200, text })));
    };
    if (method === "GET" && verb === undefined) return operate({ op: "get", key });
    if (method === "PUT" && verb === undefined) return operate({ op: "put", key, value: body });
    if (method === "POST" && verb === "append") return operate({ op: "append", key, value: body });
    return answer(405, "Use PUT /kv/KEY, GET /kv/KEY or POST /kv/KEY/append.");
  };
}

export function logHandler(log: LogClient): HttpHandler {
  return ({ method, path, body }) => {
    if (path[0] !== "log" || path.length > 1) return undefined;
    const lines = log.entries.slice(1).map((command, i) => `${i + 1}  ${command}\n`);
    if (method === "GET") return { status: 200, text: lines.join("") };
    if (method !== "POST") return answer(405, "Use POST /log or GET /log.");
    const answerFor = (index: number | undefined): HttpAnswer =>
      index === undefined
        ? answer(503, "No leader has committed the entry yet. It may still commit later, or you can retry.")
        : answer(200, `index ${index}`);
    return withTimeout(log.append(body).then(answerFor));
  };
}

async function readBody(request: IncomingMessage): Promise<string | undefined> {
  const parts: Buffer[] = [];
  let bytes = 0;
  for await (const part of request as AsyncIterable<Buffer>) {
    bytes += part.length;
    if (bytes > BODY_MAX) return undefined;
    parts.push(part);
  }
  return Buffer.concat(parts).toString("utf8");
}

async function respond(
  incoming: IncomingMessage,
  response: ServerResponse,
  handlers: readonly HttpHandler[],
): Promise<HttpAnswer | undefined> {
  if (!isForLocalhost(incoming)) return answer(403, "This server accepts only requests addressed to localhost.");
  const body = await readBody(incoming);
  if (body === undefined) return answer(413, `The request body must not exceed ${BODY_MAX} bytes.`);
  let url: URL;
  let path: string[];
  try {
    url = new URL(incoming.url ?? "", "http://here");
    path = url.pathname.slice(1).split("/").map(decodeURIComponent);
  } catch {
    return answer(400, "The path is malformed.");
  }
  const header = incoming.headers["x-secret"];
  const secret = typeof header === "string" ? header : (url.searchParams.get("secret") ?? undefined);
  const waits = url.searchParams.has("wait");
  const request: HttpRequest = { method: incoming.method ?? "GET", path, secret, body, waits };
  for (const handler of handlers) {
    const result = await handler(request, response);
    if (result !== undefined || response.headersSent) return result;
  }
  return answer(404, "Not found.");
}

/** Starts an HTTP server on the loopback interface. @throws Error if the port is in use */
export async function serveHttp(
  port: number,
  handlers: readonly HttpHandler[],
): Promise<{ server: Server; port: number }> {
  const server = createServer((incoming, response) => {
    respond(incoming, response, handlers).then(
      (result) => {
        if (result === undefined) return;
        response.writeHead(result.status, headersOf(result.type)).end(result.text);
      },
      () => response.destroy(),
    );
  });
  return { server, port: await listen(server, port) };
}
