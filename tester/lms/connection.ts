/**
 * Sends the HTTP requests to one Canvas or Moodle site, with retries, and is the only code that holds the access token.
 *
 * It follows redirects itself, because each hop needs its own decision about the token. It speaks HTTP/1.1 through
 * node:https. `fetch` prefers HTTP/2, where giving up a request keeps its connection, so a retry would use a dead one.
 *
 * The retries are a plain loop. The libraries that know `Retry-After` (ky, got) are ESM only, and would still not know
 * an error with status 200, or a write that must be read back before it is repeated.
 */
import { request as requestPlainly, type IncomingHttpHeaders, type IncomingMessage } from "node:http";
import { request as requestSecurely } from "node:https";
import { setTimeout as sleep } from "node:timers/promises";
import { createGunzip } from "node:zlib";
import * as z from "zod";
import { tryParseJson } from "../base/text/json";
import { UsageError } from "../base/usage-error";

/** The service has refused one request. Others may still work. */
export class Refusal extends Error {}

/** The service has answered in a way that no working one does. */
export class Malfunction extends Refusal {}

/** A temporary failure, so another try may succeed. */
export class Outage extends Error {
  constructor(
    message: string,
    readonly waitMs = 0,
  ) {
    super(message);
  }
}

/** An outage has outlasted all tries. */
export class Unavailable extends Error {}

/** The site doesn't accept the token. The message quotes its reason. */
export class Unauthorized extends Error {}

export interface Request {
  url: URL;
  method?: "GET" | "POST" | "PUT" | "DELETE";
  /** A form. With a file among them, it is sent as multipart. */
  fields?: readonly (readonly [name: string, value: string | Attachment])[] | undefined;
  headers?: Readonly<Record<string, string>>;
  /** Where the site wants the token: as a bearer, or in a field of this name. No other host gets it. */
  tokenAs?: "bearer" | { field: string };
  /** Set for a request that carries a file or asks for one. Only those may go to another host. */
  fileBytes?: number;
}

export interface Attachment {
  name: string;
  content: string | Uint8Array;
  type?: string;
}

export interface Reply {
  status: number;
  headers: IncomingHttpHeaders;
  body: Buffer;
}

export interface ConnectionOptions {
  /** Called with the reason for a long wait between tries. */
  onWait?: (sentence: string) => void;
  /** The pause before the second try. It doubles with each further one. */
  pauseMs?: number;
  /** How long a server may stay silent at first. */
  silenceMs?: number;
}

const TRIES = 8;
/** The number of tries until a first request has succeeded. It is lower, because the address itself may be wrong. */
const FIRST_TRIES = 5;
const WAIT_MAX_MS = 120_000;
const LONG_WAIT_MS = 4_000;
const REDIRECTS_MAX = 10;
const REPLY_BYTES_MAX = 64 * 2 ** 20;
/** After this much silence, a request is tried once more, with {@link PATIENCE} times as long. */
const SILENCE_MS = 15_000;
const PATIENCE = 3;
/** The limit for an answer that keeps trickling in. */
const TIMEOUT_MS = 90_000;
/** A file gets more time, enough for a line that carries only 20 kB a second. */
const BYTES_PER_MS = 20;

function isLoopback({ hostname }: URL): boolean {
  return /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);
}

export class Connection {
  readonly #token: string;
  private hasWorked = false;
  /** Set once the server has been silent for too long. It may just be slow, so later requests wait longer. */
  private isSlow = false;

  /** @throws UsageError if the site's address isn't secure */
  constructor(
    private readonly site: URL,
    token: string,
    private readonly options: ConnectionOptions = {},
  ) {
    if (!this.isSecure(site)) throw new UsageError("The address must start with https://, to protect your token.");
    this.#token = token;
  }

  /** Repeats `work` while it throws an {@link Outage}, and in the end throws {@link Unavailable}. */
  async retry<T>(work: () => Promise<T>): Promise<T> {
    const { pauseMs = 250, onWait } = this.options;
    for (let tries = 1; ; tries++) {
      try {
        const result = await work();
        this.hasWorked = true;
        return result;
      } catch (error) {
        if (!(error instanceof Outage)) throw error;
        const waitMs = Math.max(error.waitMs, pauseMs * 2 ** (tries - 1));
        if (tries >= (this.hasWorked ? TRIES : FIRST_TRIES) || waitMs > WAIT_MAX_MS)
          throw new Unavailable(error.message);
        if (waitMs >= LONG_WAIT_MS) onWait?.(`Waiting ${Math.round(waitMs / 1_000)} s, because ${error.message}.`);
        await sleep(waitMs);
      }
    }
  }

  /** Sends a request once, and follows its redirects. @throws Outage, Refusal */
  async send(first: Request): Promise<Reply> {
    let request = first;
    for (let hops = 0; hops <= REDIRECTS_MAX; hops++) {
      const reply = await this.exchange(request);
      const { status, headers } = reply;
      if (status === 408 || status === 429 || status >= 500)
        throw new Outage(`${request.url.host} answered with status ${status}`, waitMsIn(headers));
      const { location } = headers;
      if (status < 300 || status >= 400 || location === undefined) return reply;
      const url = new URL(location, request.url);
      request = status >= 307 ? { ...request, url } : { ...request, url, method: "GET", fields: undefined };
    }
    throw new Malfunction(`${first.url.host} redirects without end`);
  }

  /** Reads a reply as JSON. @throws Outage if it isn't JSON, such as a proxy's page, and Refusal for other JSON */
  parse<T>({ body }: Reply, schema: z.ZodType<T>): T {
    const json = tryParseJson(body.toString());
    if (json === undefined) throw new Outage(`${this.site.host} answered with a page in place of data`);
    const read = schema.safeParse(json);
    if (read.success) return read.data;
    throw new Refusal(`${this.site.host} sent data that raftlab can't read (${read.error.issues[0].path.join(".")})`);
  }

  /** Quotes a server's text for an error message. It removes the token, because the text may repeat the request. */
  quote(text: string): string {
    const safe = [this.#token, encodeURIComponent(this.#token)].reduce((all, each) => all.replaceAll(each, "…"), text);
    return `"${safe.replace(/\s+/g, " ").trim().replace(/\.$/, "").slice(0, 200)}"`;
  }

  /** Only a site on this machine may use plain HTTP, or point to it. */
  private isSecure(url: URL): boolean {
    return url.protocol === "https:" || (url.protocol === "http:" && isLoopback(url) && isLoopback(this.site));
  }

  private async exchange(request: Request): Promise<Reply> {
    const { url, method = "GET", tokenAs, fileBytes } = request;
    const isOwnSite = url.origin === this.site.origin;
    if (!isOwnSite && fileBytes === undefined)
      throw new Refusal(`${this.site.host} points to ${url.origin}, but your token goes to no other site`);
    if (!this.isSecure(url)) throw new Refusal(`${this.site.host} points to ${url.host} without HTTPS`);
    const bearer = isOwnSite && tokenAs === "bearer" && { authorization: `Bearer ${this.#token}` };
    const secret = isOwnSite && typeof tokenAs === "object" ? [[tokenAs.field, this.#token] as const] : [];
    const headers = { "user-agent": "raftlab", "accept-encoding": "gzip", ...request.headers, ...bearer };
    const body = request.fields ? formOf([...secret, ...request.fields]) : null;
    return this.fetchInTime(url, { method, headers, body }, fileBytes);
  }

  private async fetchInTime(url: URL, init: Outgoing, fileBytes = 0): Promise<Reply> {
    const { silenceMs = SILENCE_MS } = this.options;
    const { isSlow } = this;
    const waitMs = silenceMs * (isSlow ? PATIENCE : 1);
    const fileMs = Math.ceil(fileBytes / BYTES_PER_MS);
    const isUpload = init.body instanceof FormData;
    const silence = new AbortController();
    const timer = setTimeout(() => silence.abort(), waitMs + (isUpload ? fileMs : 0));
    const timeout = AbortSignal.timeout(TIMEOUT_MS + fileMs);
    try {
      const signal = AbortSignal.any([silence.signal, timeout]);
      const response = await start(url, init, signal);
      const body = await readBody(response, url, Math.max(REPLY_BYTES_MAX, fileBytes), () => timer.refresh());
      return { status: response.statusCode!, headers: response.headers, body };
    } catch (error) {
      if (error instanceof Refusal) throw error;
      if (timeout.aborted) throw new Unavailable(`${url.host} sends its answer too slowly`);
      if (!silence.signal.aborted)
        throw new Outage(`the connection to ${url.host} failed (${this.quote(causeOf(error as Error))})`);
      const clause = `${url.host} has been silent for ${waitMs / 1_000} s`;
      if (isSlow) throw new Unavailable(clause);
      if (!this.isSlow) this.options.onWait?.(`Trying again, because ${clause}.`);
      this.isSlow = true;
      throw new Outage(clause);
    } finally {
      clearTimeout(timer);
    }
  }
}

interface Outgoing {
  method: string;
  headers: Record<string, string>;
  body: FormData | URLSearchParams | null;
}

/** Sends a request, and resolves once the answer's headers have arrived. */
async function start(url: URL, { method, headers, body }: Outgoing, signal: AbortSignal): Promise<IncomingMessage> {
  const encoded = new Response(body);
  const bytes = await encoded.bytes();
  const options = { method, headers: { ...Object.fromEntries(encoded.headers), ...headers }, signal };
  const request = url.protocol === "https:" ? requestSecurely : requestPlainly;
  return new Promise((resolve, reject) => request(url, options, resolve).on("error", reject).end(bytes));
}

/** The system's error may have only a code. */
function causeOf({ code, message }: NodeJS.ErrnoException): string {
  return message || String(code);
}

function formOf(fields: NonNullable<Request["fields"]>): FormData | URLSearchParams {
  if (fields.every(([, value]) => typeof value === "string")) return new URLSearchParams(fields as [string, string][]);
  const form = new FormData();
  for (const [name, value] of fields) {
    if (typeof value === "string") form.append(name, value);
    else form.append(name, new Blob([Buffer.from(value.content)], { type: value.type ?? "" }), value.name);
  }
  return form;
}

async function readBody(response: IncomingMessage, url: URL, bytesMax: number, onPiece: () => void): Promise<Buffer> {
  const pieces: Uint8Array[] = [];
  let sizeBytes = 0;
  const { "content-encoding": encoding, "content-length": length } = response.headers;
  const body = encoding === "gzip" && length !== "0" ? response.compose(createGunzip()) : response;
  for await (const piece of body as AsyncIterable<Uint8Array>) {
    sizeBytes += piece.length;
    if (sizeBytes > bytesMax)
      throw new Malfunction(`${url.host} sent an answer of more than ${Math.floor(bytesMax / 2 ** 20)} MiB`);
    onPiece();
    pieces.push(piece);
  }
  return Buffer.concat(pieces);
}

/** `Retry-After` has seconds or a date. */
function waitMsIn({ "retry-after": text = "", date = "" }: IncomingHttpHeaders): number {
  return (/^\d+$/.test(text) ? 1_000 * Number(text) : Date.parse(text) - Date.parse(date)) || 0;
}

/** The platforms write an id as a number or as a string. */
export const idSchema = z.union([z.string(), z.number()]).transform(String);
