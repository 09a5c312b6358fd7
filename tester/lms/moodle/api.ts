/**
 * A client for the REST service of Moodle, a learning management system. Every request is a POST, which keeps the token
 * out of addresses and the server's log.
 */
import * as z from "zod";
import { tryParseJson } from "../../base/text/json";
import {
  Outage,
  Refusal,
  Unauthorized,
  type Attachment,
  type Connection,
  type Reply,
  type Request,
} from "../connection";
import type { RemoteFile } from "../service";

export class MoodleError extends Refusal {
  constructor(
    message: string,
    readonly code: string,
  ) {
    super(message);
  }
}

/** An error comes with status 200. The functions give its text as `message`, and the scripts for files as `error`. */
const errorSchema = z.object({ errorcode: z.string(), message: z.string().optional(), error: z.string().optional() });

const storedSchema = z.tuple([z.object({ itemid: z.number().optional(), error: z.string().optional() })]);

const TOKEN_ERRORS = /^(invalidtoken|invalidtimedtoken|invalidiptoken|accessexception|servicenotavailable)$/;
const TEMPORARY_ERRORS = /^(sitemaintenance|dbconnectionfailed|dml(read|write|transaction)exception|locktimeout)$/;

/** Asks for texts as they are stored, so that a grader's comment can be sent back unchanged. */
const SETTINGS = { moodlewsrestformat: "json", moodlewssettingraw: 1, moodlewssettingfileurl: 0 };

export type Arguments = Readonly<Record<string, string | number>>;

export class MoodleApi {
  /** @param root the site's address, which may have a path */
  constructor(
    private readonly root: URL,
    private readonly connection: Connection,
  ) {}

  /** Tries until it has an answer, so the call must be safe to repeat. */
  read<T>(name: string, args: Arguments, schema: z.ZodType<T>): Promise<T> {
    return this.connection.retry(async () => this.connection.parse(await this.call(name, args), schema));
  }

  /** Tries only once, because a request that seems to have failed may have arrived. */
  async write(name: string, args: Arguments): Promise<void> {
    this.connection.parse(await this.call(name, args), z.unknown());
  }

  download({ url, sizeBytes }: RemoteFile): Promise<Uint8Array> {
    return this.connection.retry(async () => {
      const request = { url: new URL(url, this.root), fields: [], fileBytes: sizeBytes };
      const reply = await this.connection.send({ ...request, method: "POST", tokenAs: { field: "token" } });
      // A student's file may itself look like an error, so its size decides.
      if (reply.status === 200 && reply.body.length === sizeBytes) return reply.body;
      this.check(reply);
      throw new Outage(`Moodle sent ${reply.body.length} of its ${sizeBytes} bytes`);
    });
  }

  /** Stores files in a new draft area, and returns its id. Nobody else sees it, so another try does no harm. */
  async upload(files: readonly (Attachment & { folder: string })[]): Promise<number> {
    if (files.length === 0)
      return (await this.read("core_files_get_unused_draft_itemid", {}, z.object({ itemid: z.number() }))).itemid;
    return this.connection.retry(async () => {
      let area = 0;
      for (const file of files) {
        const fields = [
          ["itemid", String(area)],
          ["filepath", file.folder],
          ["file_1", file],
        ] as const;
        const reply = await this.post("upload.php", fields, "token");
        const [{ itemid, error = "" }] = this.connection.parse(reply, storedSchema);
        if (itemid === undefined) throw new Refusal(`Moodle refused a file: ${this.connection.quote(error)}`);
        area = itemid;
      }
      return area;
    });
  }

  private call(wsfunction: string, args: Arguments): Promise<Reply> {
    const all = Object.entries({ wsfunction, ...args, ...SETTINGS });
    const fields = all.map(([name, value]) => [name, String(value)] as const);
    return this.post("rest/server.php", fields, "wstoken");
  }

  private async post(script: string, fields: Request["fields"], field: string): Promise<Reply> {
    const url = new URL(`webservice/${script}`, this.root);
    const reply = await this.connection.send({ url, method: "POST", fields, tokenAs: { field } });
    this.check(reply);
    return reply;
  }

  private check({ status, body }: Reply): void {
    const { data } = errorSchema.safeParse(tryParseJson(body.toString()));
    if (data === undefined && status === 403) throw new Refusal("Moodle forbids it: its web service may be off");
    if (data === undefined && status !== 200) throw new Refusal(`Moodle answered with status ${status}`);
    if (data === undefined) return;
    const reason = this.connection.quote(data.message ?? data.error ?? data.errorcode);
    if (TOKEN_ERRORS.test(data.errorcode)) throw new Unauthorized(reason);
    if (TEMPORARY_ERRORS.test(data.errorcode)) throw new Outage(`Moodle answered ${reason}`);
    if (data.errorcode === "userisfilteredout")
      throw new Refusal("your filter on the assignment's Submissions page hides students, so clear it");
    throw new MoodleError(`Moodle answered ${reason}`, data.errorcode);
  }
}
