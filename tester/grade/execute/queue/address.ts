/** The address of a queue's Redis server. */
import { UsageError } from "../../../base/usage-error";

export interface QueueAddress {
  /** The address as typed. It may contain the password, so use it only to connect. */
  url: string;
  password: string | undefined;
  /** The address for messages, without the password: the scheme, host and port, or the path of a socket. */
  shown: string;
}

const UNREADABLE =
  "--queue takes an address such as redis://host:6379 or redis://:PASSWORD@host:6379. " +
  "In a password, write # as %23, % as %25, / as %2F and ? as %3F.";

/**
 * Parses every form that ioredis accepts: a URL with or without its scheme, a port, or the path of a socket.
 *
 * @param password used if the address has none
 * @throws UsageError, which doesn't quote the address, because any part of it may be the password
 */
export function queueAddress(url: string, password?: string): QueueAddress {
  if (/^(\d+$|\/(?!\/))/.test(url)) {
    const [place, query] = url.split("?");
    return { url, password: new URLSearchParams(query).get("password") ?? password, shown: place };
  }
  const parsed = parsedUrl(url);
  const own = decoded(parsed.password) || parsed.searchParams.get("password");
  return { url, password: own || password, shown: `${parsed.protocol}//${parsed.host}` };
}

/** Hides the password in an error message. Redis may quote the command that it rejected, including the password. */
export function withoutPassword(text: string, { password }: QueueAddress): string {
  return password ? text.replaceAll(password, "…") : text;
}

function parsedUrl(url: string): URL {
  const whole = /^rediss?:\/\//i.test(url) ? url : `redis://${url.replace(/^\/\//, "")}`;
  if (!URL.canParse(whole)) throw new UsageError(UNREADABLE);
  const parsed = new URL(whole);
  const others = [...parsed.searchParams].filter(([name]) => name !== "password" && name !== "username");
  // A #, / or ? in a password ends the host early, so the start of the password would be parsed as the host.
  const isCut = [parsed.pathname, parsed.hash, ...others.flat()].some((part) => part.includes("@"));
  if (isCut || parsed.hostname === "") throw new UsageError(UNREADABLE);
  decoded(parsed.username);
  return parsed;
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    throw new UsageError(UNREADABLE);
  }
}
