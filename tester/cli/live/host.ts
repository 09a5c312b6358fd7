/** `raftlab live host`: waits for a cluster on another machine, and runs servers for it. */
import { once } from "node:events";
import { join } from "node:path";
import { BUILT } from "../../base/outputs";
import { line, shown, shownLine } from "../../base/text/shown";
import { projectRoot } from "../../base/kit-root";
import { UsageError } from "../../base/usage-error";
import { serveHost } from "../../live/remote/host-agent";
import { EXIT } from "../../run/outcome";
import { interruptSignal } from "../interrupt";
import { sharedSecret } from "./options";
import { say } from "../say";

interface HostOptions {
  listen: string;
  data?: string;
}

export async function hostLive({ listen, data = join(projectRoot(), BUILT, "host") }: HostOptions): Promise<number> {
  const [, address, port] = /^(.+):(\d{1,5})$/.exec(listen) ?? [];
  if (address === undefined)
    throw new UsageError(`"${listen}" is not an address and a port. Use the form 127.0.0.1:7110.`);
  const secret = sharedSecret();
  const ended = once(interruptSignal(), "abort");
  let boundPort: number;
  try {
    boundPort = await serveHost({ address, port: Number(port), data, secret, log: (text) => say(shown(text)) });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== "EADDRINUSE" && code !== "EADDRNOTAVAIL") throw error;
    const why = code === "EADDRINUSE" ? "is in use" : "is not an address of this machine";
    throw new UsageError(`${listen} ${why}. Choose another one with --listen.`);
  }
  say(line`Waiting for raftlab live --hosts on ${shownLine(address)}:${boundPort}. Press Ctrl-C to stop.`);
  await ended;
  return EXIT.pass;
}
