/** Words the remark that goes with a listing of a service's code. */
import { listed } from "../../../base/text/shown";
import { formatSeconds } from "../../../engine/trace/event";
import type { ReplyFact, Divergence } from "../../service/reply-facts";
import type { Try } from "../../service/service-run";
import type { Wording, Names } from "../wording";
import { describeRequest } from "./operations";

/** The most earlier indices to list. */
const INDICES_MAX = 3;

export const REPLY_FACTS: Wording<ReplyFact> = {
  /** S0 first got C0's get("k") at 1.000 s. It replied to the retry at once, without a new entry. */
  "retry-answered-at-once": ({ attempt, first }, { name }) =>
    `${name(attempt.send.to)} first got ${describeRequest(attempt, { name })} at ${formatSeconds(first.arrival.atUs)}. It replied to ${attempt.arrival.copy > 0 ? "a duplicate" : "the retry"} at once, without a new entry.`,
  /** S0 replied to C0's get("k") when it applied index 5. It had already applied the same request at index 3. */
  "replied-at-repeat": ({ attempt, index, earlier }, names) => {
    const places = `${earlier.length === 1 ? "index" : "indices"} ${listed(earlier.slice(-INDICES_MAX).map(String))}`;
    return `${replied(attempt, index, names)}. It had already applied the same request at ${places}.`;
  },
  /** S0 replied to C0's get("k") when it applied index 5, which holds C1's put("k", "x"). Both have the same seq, 2. */
  "replied-at-other-entry": ({ attempt, index, other, boot, shared }, { name }) => {
    const age =
      boot === undefined
        ? ""
        : `, from before ${name(attempt.arrival.server)} restarted at ${formatSeconds(boot.atUs)}`;
    const same = shared === undefined ? "" : ` Both have the same ${shared.name}, ${shared.value}.`;
    return `${replied(attempt, index, { name })}, which holds ${describeRequest(other, { name })}${age}.${same}`;
  },
};

function replied(attempt: Try, index: number, names: Names): string {
  return `${names.name(attempt.arrival.server)} replied to ${describeRequest(attempt, names)} when it applied index ${index}`;
}

/** S0 executed index 5, but S1 didn't: this.lastSeq[id] was 1 on S0, and 2 on S1. */
export function describeDivergence({ index, executed, skipped, field }: Divergence, { name }: Names): string {
  const difference = `${name(executed)} executed index ${index}, but ${name(skipped)} didn't`;
  if (field === undefined) return `${difference}.`;
  const values = field.readings.map(({ server, value }) => `${value} on ${name(server)}`);
  return `${difference}: ${field.text} was ${values.join(", and ")}.`;
}
