/** A web server on loopback for the tests. It records every request, and can fail in the ways that real ones do. */
import { createServer, type IncomingHttpHeaders, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";

export interface Asked {
  method: string;
  url: URL;
  headers: IncomingHttpHeaders;
  body: Buffer;
  form: FormData;
}

export interface Answer {
  status?: number;
  headers?: Record<string, string>;
  json?: unknown;
  body?: string | Buffer;
}

/** Stands in for a request's handling. It may call `handle` first, and then fail. Undefined breaks the connection. */
export type Interference = (
  asked: Asked,
  handle: () => Promise<Answer>,
) => Promise<Answer | undefined> | Answer | undefined;

export interface Server {
  origin: string;
  log: Asked[];
  interfere: Interference;
  close(): Promise<void>;
}

export const NO_INTERFERENCE: Interference = (_, handle) => handle();

async function readRequest(request: IncomingMessage, origin: string): Promise<Asked> {
  const { method = "GET", url = "/", headers } = request;
  const body = await buffer(request);
  const type = headers["content-type"] ?? "";
  const sent = new Response(body, { headers: { "content-type": type } });
  const form = type.includes("form") ? await sent.formData() : new FormData();
  return { method, url: new URL(url, origin), headers, body, form };
}

function respond(response: ServerResponse, answer: Answer | undefined): void {
  if (answer === undefined) return void response.destroy();
  const { status = 200, headers, json, body } = answer;
  response.writeHead(status, { ...(json !== undefined && { "content-type": "application/json" }), ...headers });
  response.end(json === undefined ? body : JSON.stringify(json));
}

export async function serve(handle: (asked: Asked) => Answer | Promise<Answer>, port = 0): Promise<Server> {
  const http = createServer((request, response) => {
    const answer = async (): Promise<Answer | undefined> => {
      const asked = await readRequest(request, server.origin);
      server.log.push(asked);
      return server.interfere(asked, async () => handle(asked));
    };
    answer().then(
      (each) => respond(response, each),
      (error: unknown) => respond(response, { status: 400, json: { message: String(error) } }),
    );
  });
  await new Promise<void>((resolve) => http.listen(port, "127.0.0.1", resolve));
  const server: Server = {
    origin: `http://127.0.0.1:${(http.address() as AddressInfo).port}`,
    log: [],
    interfere: NO_INTERFERENCE,
    close: () => new Promise((resolve) => http.close(() => resolve()).closeAllConnections()),
  };
  return server;
}

/** Fails a share of the requests. Half of those are carried out first, so that only the answer is lost. */
export function failing(share: number, random: () => number): Interference {
  const failures: (Answer | undefined)[] = [
    undefined,
    { status: 502, body: "<h1>Bad Gateway</h1>" },
    { status: 429, headers: { "retry-after": "0" }, body: "429 Too Many Requests (Rate Limit Exceeded)" },
    { status: 403, body: "403 Forbidden (Rate Limit Exceeded)" },
    { body: "<h1>Down for maintenance</h1>" },
  ];
  return async (_, handle) => {
    if (random() >= share) return handle();
    if (random() < 0.5) await handle();
    return failures[Math.floor(random() * failures.length)];
  };
}
