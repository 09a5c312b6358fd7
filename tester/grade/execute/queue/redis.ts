/**
 * Parses the address of the grading queue's Redis, connects to it, and reports its errors without revealing the
 * password. The packages bullmq and ioredis are optional, so they are loaded on demand.
 */
import type { Redis, RedisOptions } from "ioredis";
import { counted } from "../../../base/text/counted";
import { UsageError } from "../../../base/usage-error";

export interface QueueAddress {
  /** The address as typed. It may contain the password, so use it only to connect. */
  url: string;
  password: string | undefined;
  /** The address for messages, without the password: the scheme, host and port, or the path of a socket. */
  shown: string;
}

const BAD_ADDRESS_MESSAGE =
  "--queue takes an address such as redis://host:6379 or redis://:PASSWORD@host:6379. " +
  "In a password, write # as %23, % as %25, / as %2F and ? as %3F.";

/**
 * Parses every form that ioredis accepts: a URL with or without its scheme, a port, or the path of a socket.
 *
 * @param password used if the address has none
 * @throws UsageError, which doesn't quote the address, because any part of it may be the password
 */
export function parseQueueAddress(url: string, password?: string): QueueAddress {
  if (/^(\d+$|\/(?!\/))/.test(url)) {
    const [place, query] = url.split("?");
    return { url, password: new URLSearchParams(query).get("password") ?? password, shown: place };
  }
  const parsed = parseRedisUrl(url);
  const own = decodeUrlPart(parsed.password) || parsed.searchParams.get("password");
  return { url, password: own || password, shown: `${parsed.protocol}//${parsed.host}` };
}

/** Hides the password in an error message. Redis may quote the command that it rejected, including the password. */
export function withoutPassword(text: string, { password }: QueueAddress): string {
  return password ? text.replaceAll(password, "…") : text;
}

function parseRedisUrl(url: string): URL {
  const whole = /^rediss?:\/\//i.test(url) ? url : `redis://${url.replace(/^\/\//, "")}`;
  if (!URL.canParse(whole)) throw new UsageError(BAD_ADDRESS_MESSAGE);
  const parsed = new URL(whole);
  const others = [...parsed.searchParams].filter(([name]) => name !== "password" && name !== "username");
  // A #, / or ? in a password ends the host early, so the start of the password would be parsed as the host.
  const isCut = [parsed.pathname, parsed.hash, ...others.flat()].some((part) => part.includes("@"));
  if (isCut || parsed.hostname === "") throw new UsageError(BAD_ADDRESS_MESSAGE);
  // The call only checks the user name: it throws if the encoding is invalid.
  decodeUrlPart(parsed.username);
  return parsed;
}

function decodeUrlPart(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    throw new UsageError(BAD_ADDRESS_MESSAGE);
  }
}

const CONNECT_MS = 5_000;
const RETRY_MS = 500;
/** How long a closed connection may keep the process alive. */
const DISCONNECT_MS = 200;
/** How long to wait for a nonessential reply from Redis. */
const ANSWER_MS = 2_000;

/** How long a worker waits for Redis to come back, and by default how long a grader waits for progress. */
export const PATIENCE_MS = 3_600_000;

export type ReportMessage = (sentence: string) => void;

/** @throws UsageError if the packages aren't installed */
export function loadQueuePackages(): { bull: typeof import("bullmq"); redis: typeof import("ioredis") } {
  try {
    // oxlint-disable-next-line typescript/no-require-imports -- optional: loaded where a queue is asked for
    return { bull: require("bullmq") as never, redis: require("ioredis") as never };
  } catch {
    throw new UsageError("The packages bullmq and ioredis aren't installed. Run npm install bullmq ioredis.");
  }
}

/**
 * Returns a connection that reconnects until it is closed, and reports when Redis goes down or comes back.
 *
 * @throws UsageError if the first attempt fails
 */
export async function connect(address: QueueAddress, report: ReportMessage): Promise<Redis> {
  await checkConnection(address);
  const redis = createClient(address, { maxRetriesPerRequest: null, retryStrategy: () => RETRY_MS });
  const reportRedisError = makeRedisErrorReporter(address, report);
  let isDown = false;
  redis.on("error", reportRedisError);
  redis.on("reconnecting", () => {
    if (!isDown) report(`Redis at ${address.shown} is unreachable. Waiting for it to come back.`);
    isDown = true;
  });
  redis.on("ready", () => {
    if (isDown) report(`Redis at ${address.shown} is back.`);
    isDown = false;
  });
  return redis;
}

/** Calls `giveUp` if the connection stays down for `limitMs`. */
export function limitOutages(redis: Redis, limitMs: number, giveUp: () => void): void {
  let timer: NodeJS.Timeout | undefined;
  redis.on("reconnecting", () => (timer ??= setTimeout(giveUp, limitMs).unref()));
  redis.on("ready", () => {
    clearTimeout(timer);
    timer = undefined;
  });
}

export function inMinutes(ms: number): string {
  return counted(Math.ceil(ms / 60_000), "minute");
}

/** Returns a listener that reports each kind of Redis error once, such as running out of memory. */
export function makeRedisErrorReporter(address: QueueAddress, report: ReportMessage): (error: unknown) => void {
  const reported = new Set<string>();
  return (error) => {
    if (!isReplyError(error)) return;
    // The first word gives the kind of error. The rest can vary, for example by naming a line of a Redis script.
    const [kind] = error.message.split(" ");
    if (!reported.has(kind)) report(`${describeReplyError(error, address)} Retrying.`);
    reported.add(kind);
  };
}

/** Waits for `work` with a timeout, because Redis may be down. Returns undefined on a timeout or an error. */
export async function awaitBriefly<T>(work: Promise<T>): Promise<T | undefined> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<undefined>((resolve) => (timer = setTimeout(() => resolve(undefined), ANSWER_MS)));
  const answer = await Promise.race([work.catch(() => undefined), timeout]);
  clearTimeout(timer);
  return answer;
}

type RetryOptions = Omit<RedisOptions, "replyMapping">;

function createClient({ url, password }: QueueAddress, options: RetryOptions): Redis {
  const redis = new (loadQueuePackages().redis.Redis)(url, {
    ...options,
    lazyConnect: true,
    disconnectTimeout: DISCONNECT_MS,
  });
  // A URL with a user name but no password sets an empty password, so override it here.
  if (password !== undefined) redis.options.password = password;
  return redis;
}

async function checkConnection(address: QueueAddress): Promise<void> {
  const redis = createClient(address, {
    retryStrategy: () => null,
    connectTimeout: CONNECT_MS,
    commandTimeout: CONNECT_MS,
  });
  // Only the error event has the real cause. The rejected promise just says that the connection is closed.
  let cause: unknown;
  redis.on("error", (error) => (cause ??= error));
  try {
    await redis.connect();
    await redis.ping();
  } catch (error) {
    throw new UsageError(describeConnectionFailure((cause ?? error) as Error, address));
  } finally {
    redis.disconnect();
  }
}

function describeConnectionFailure(error: Error, address: QueueAddress): string {
  if (isReplyError(error)) return describeReplyError(error, address);
  const why = (error as NodeJS.ErrnoException).code ?? cleanErrorMessage(error, address);
  return `Can't connect to Redis at ${address.shown} (${why}).`;
}

function isReplyError(error: unknown): error is Error {
  return (error as Error | undefined)?.name === "ReplyError";
}

function describeReplyError(error: Error, address: QueueAddress): string {
  const redis = `Redis at ${address.shown}`;
  if (error.message.startsWith("WRONGPASS")) return `${redis} rejected the password.`;
  if (error.message.startsWith("NOAUTH")) return `${redis} needs a password: set RAFTLAB_QUEUE_PASSWORD.`;
  return `${redis} reported an error: ${cleanErrorMessage(error, address)}.`;
}

function cleanErrorMessage({ message }: Error, address: QueueAddress): string {
  return withoutPassword(message, address).replace(/\.?( script: .*)?$/s, "");
}
