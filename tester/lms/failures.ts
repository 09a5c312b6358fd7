/** Keeps one student's failure from stopping the class, unless the service is down for all. */
import { Refusal, Unavailable } from "./connection";

/** Each of them has taken half a minute of tries. */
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
