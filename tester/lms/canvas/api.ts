/**
 * A client for the REST API of Canvas, a learning management system. It handles the API's errors, its pages of results,
 * and its three steps to upload a file.
 */
import * as z from "zod";
import { sha256 } from "../../base/platform/sha256";
import { tryParseJson } from "../../base/text/json";
import {
  idSchema,
  Malfunction,
  Outage,
  Refusal,
  Unauthorized,
  type Attachment,
  type Connection,
  type Reply,
  type Request,
} from "../connection";
import type { RemoteFile } from "../service";

export class NotFound extends Refusal {}

/** Asks for ids as strings, because an id from another Canvas shard can exceed JavaScript's safe integers. */
const HEADERS = { accept: "application/json+canvas-string-ids, application/json" };

/** A page has at least 50 items, so these limits are far above any class. */
const PAGES_MAX = 400;
const LIST_BYTES_MAX = 256 * 2 ** 20;

const uploadTicketSchema = z.object({ upload_url: z.url(), upload_params: z.record(z.string(), z.unknown()) });
const storedFileSchema = z.object({ id: idSchema });

export class CanvasApi {
  constructor(
    private readonly site: URL,
    private readonly connection: Connection,
  ) {}

  get<T>(path: string, schema: z.ZodType<T>): Promise<T> {
    return this.connection.retry(async () => this.connection.parse(await this.send({ url: this.urlOf(path) }), schema));
  }

  /** Returns the items of all pages. A link to the next page is opaque. */
  async list<T>(path: string, schema: z.ZodType<T>): Promise<T[]> {
    const items: T[] = [];
    const seen = new Set<string>();
    let sizeBytes = 0;
    let next: string | undefined = `${this.urlOf(path).href}${path.includes("?") ? "&" : "?"}per_page=100`;
    while (next !== undefined) {
      const url: URL = new URL(next, this.site);
      next = await this.connection.retry(async () => {
        const reply = await this.send({ url });
        const page = this.connection.parse(reply, z.array(schema));
        // Only an empty page can equal another.
        const key = page.length === 0 ? url.href : sha256([JSON.stringify(page)]);
        sizeBytes += reply.body.length;
        if (seen.has(key) || seen.size === PAGES_MAX || sizeBytes > LIST_BYTES_MAX)
          throw new Malfunction("Canvas's pages of results have no end");
        seen.add(key);
        items.push(...page);
        return /<([^>]*)>\s*;\s*rel="?next\b/i.exec(String(reply.headers.link ?? ""))?.[1];
      });
    }
    return items;
  }

  /** Tries only once, because a request that seems to have failed may have arrived. */
  async write(method: "PUT" | "DELETE", path: string, fields?: Request["fields"]): Promise<void> {
    this.connection.parse(await this.send({ url: this.urlOf(path), method, fields }), z.unknown());
  }

  download({ url, sizeBytes }: RemoteFile): Promise<Uint8Array> {
    return this.connection.retry(async () => {
      const { body } = await this.send({ url: new URL(url, this.site), headers: {}, fileBytes: sizeBytes });
      if (body.length !== sizeBytes) throw new Outage(`Canvas sent ${body.length} of its ${sizeBytes} bytes`);
      return body;
    });
  }

  /** Stores a page, and returns its id. Nobody sees it until a comment has it, so another try does no harm. */
  upload(path: string, file: Attachment): Promise<string> {
    const fileBytes = Buffer.byteLength(file.content);
    const fileFields = Object.entries({ name: file.name, size: String(fileBytes), content_type: "text/html" });
    return this.connection.retry(async () => {
      const announced = await this.send({ url: this.urlOf(path), method: "POST", fields: fileFields });
      const { upload_url, upload_params } = this.connection.parse(announced, uploadTicketSchema);
      const signed = Object.entries(upload_params).map(([name, value]) => [name, textOf(value)] as const);
      const url = new URL(upload_url);
      // The file must come last. The store gets no token, but a redirect back to Canvas needs it.
      const fields = [...signed.filter(([name]) => name !== "file"), ["file", { ...file, type: "text/html" }] as const];
      const stored = await this.send({ url, method: "POST", fields, fileBytes });
      const location = stored.status === 201 && stored.headers.location;
      const confirmed = location ? await this.send({ url: new URL(location, url), fileBytes }) : stored;
      return this.connection.parse(confirmed, storedFileSchema).id;
    });
  }

  private urlOf(path: string): URL {
    return new URL(`/api/v1/${path}`, this.site);
  }

  private async send(request: Request): Promise<Reply> {
    const reply = await this.connection.send({ headers: HEADERS, tokenAs: "bearer", ...request });
    const { status, headers } = reply;
    if (status < 300) return reply;
    const text = reply.body.toString();
    // Older versions of Canvas throttle with status 403. They also refuse a forbidden action with 401, so a 401 means a
    // bad token only if it has the WWW-Authenticate header.
    if (status === 403 && /rate limit exceeded/i.test(text)) throw new Outage("Canvas limits the rate of requests");
    if (status === 401 && "www-authenticate" in headers) throw new Unauthorized(this.connection.quote(reasonIn(text)));
    if (status === 404) throw new NotFound("Canvas can't find it (status 404)");
    throw new Refusal(`Canvas answered with status ${status}, ${this.connection.quote(reasonIn(text))}`);
  }
}

function textOf(value: unknown): string {
  return typeof value === "string" ? value : value === null ? "" : JSON.stringify(value);
}

/** Canvas has several forms of error. Each has its text under `message` or `error`. */
function reasonIn(body: string): string {
  const [, quoted] = /"(?:message|error)"\s*:\s*("(?:[^"\\]|\\.)*")/.exec(body) ?? [];
  return quoted === undefined ? "no reason given" : String(tryParseJson(quoted));
}
