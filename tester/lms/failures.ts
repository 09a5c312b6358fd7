/**
 * During a download from or an upload to Canvas or Moodle, keeps one student's failed request from stopping the whole
 * class, unless the service is down for all.
 */
import { Refusal, Unavailable } from "./connection";

/** The command gives up at this many outages. Each has already taken half a minute of retries. */
const OUTAGES_MAX = 4;

export class Failures {
  private outages = 0;

  /** Returns why a request failed, as a clause. @throws the error, if it isn't about one student */
  explain(error: unknown): string {
    if (error instanceof Refusal) return error.message;
    if (error instanceof Unavailable && ++this.outages < OUTAGES_MAX) return error.message;
    throw error;
  }
}
