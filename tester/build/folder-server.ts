/** A web server that serves one folder on the loopback interface. */
import send from "send";
import { serveOnLoopback, type LoopbackServer } from "../base/loopback-server";

/** Serves the files of a folder. Port 0 selects any free port. */
export function serveFolder(root: string, port: number): Promise<LoopbackServer> {
  return serveOnLoopback(
    (request, response) => send(request, request.url!.split("?")[0], { root }).pipe(response),
    port,
  );
}
