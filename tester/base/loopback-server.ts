/** A web server on the loopback interface. */
import { once } from "node:events";
import { createServer, type IncomingMessage, type RequestListener, type Server } from "node:http";
import type { AddressInfo } from "node:net";

/** Checking the Host header keeps other websites from reaching a server on this machine (DNS rebinding). */
export function isForLocalhost({ headers }: IncomingMessage): boolean {
  return /^(localhost|127\.0\.0\.1|\[::1\])(:\d+)?$/.test(headers.host ?? "");
}

export interface LoopbackServer {
  server: Server;
  /** Ends with a slash. */
  address: string;
}

/** Port 0 selects any free port. */
export async function serveOnLoopback(answer: RequestListener, port: number): Promise<LoopbackServer> {
  const server = createServer(answer);
  await once(server.listen(port, "127.0.0.1"), "listening");
  return { server, address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/` };
}
