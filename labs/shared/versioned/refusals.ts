/**
 * The law that a healthy leader doesn't return ErrWrongLeader. A handler may have a timeout, so the law judges a
 * refusal only if nothing can have held up the request: no fault, no slow link, and no follower that needs repair.
 *
 * A service may also poll its server's term, and refuse until it has noticed an election. A refusal in a turn without a
 * timer isn't excused if it answers a commit, or if it follows a result in the same term.
 */
import { AGREE_WITHIN_MS, law, type EventOf, type LawContext, type LawFinding, type NodeId } from "raftlab/kit";
import { fieldsOf, show } from "./history";
import { isHealthySince, isNewAt, Leaders, type Reign } from "./leaders";

/** Any reasonable timeout in a handler is longer than this. A server executes an applied entry within this time. */
const PROMPT_US = 50_000;

/** A service may learn of a term from its first entry, such as a no-op, which takes a few round trips. */
const FIRST_ENTRY_US = 20_000;

/** In Go, a timer that is due runs in any turn. The trace then shows it up to this much later. */
const TIMER_LAG_US = 1_000;

/** A refusal that counts after `atUs`, if its reign lasts that long. */
interface Refusal {
  atUs: number;
  finding: LawFinding;
  /** Whether a timer that fires until then excuses it. */
  mayBePoll: boolean;
}

/** A request that has reached a server, and has no reply yet. */
interface Arrival {
  request: EventOf<"send">;
  delivery: EventOf<"deliver">;
  /** Undefined if the server wasn't the leader. */
  reign: Reign | undefined;
  /** Whether the leader had applied an entry since its last trouble, so that a majority needed no repair. */
  wasInStep: boolean;
}

function mayNoticeLate(reign: Reign, arrivedUs: number, atUs: number): boolean {
  if (!isNewAt(reign, arrivedUs)) return false;
  if (reign.firedUs === atUs) return true;
  return reign.appliedUs === atUs ? arrivedUs - reign.electedUs <= FIRST_ENTRY_US : !reign.hasServed;
}

function mayRefuse({ delivery, wasInStep }: Arrival, reign: Reign, atUs: number): boolean {
  if (!isHealthySince(reign, delivery.atUs)) return true;
  if (mayNoticeLate(reign, delivery.atUs, atUs)) return true;
  const hasCommitted = reign.appliedUs >= delivery.atUs && reign.appliedUs <= atUs - PROMPT_US;
  return !wasInStep && !hasCommitted && atUs - delivery.atUs > PROMPT_US;
}

/** Whether a leader has forgotten a request, given that it has just executed a much later one at once. */
function isForgotten({ delivery, reign: own }: Arrival, reign: Reign, later: EventOf<"deliver">): boolean {
  const isOld = later.atUs - delivery.atUs > AGREE_WITHIN_MS * 1_000;
  return isOld && delivery.server === later.server && (own ?? reign) === reign && isHealthySince(reign, delivery.atUs);
}

function findingOf(
  { nameOf }: LawContext,
  { request, delivery }: Arrival,
  { term }: Reign,
  answer: EventOf<"answer">,
): LawFinding {
  const leader = nameOf(answer.server);
  const requestText = `${nameOf(request.server)}'s ${request.method}(${show(JSON.parse(request.args), 60)})`;
  const lineOf = ({ atUs }: { atUs: number }, text: string): string => `${(atUs / 1e6).toFixed(3)} s  ${text}`;
  const words =
    answer.call === request.call
      ? { did: "returned ErrWrongLeader for", got: "ErrWrongLeader", line: "replies ErrWrongLeader" }
      : { did: "never answered", got: "nothing", line: "answers a later request" };
  return {
    what: `${leader} ${words.did} ${requestText}, but it still led term ${term}, and could reach its peers.`,
    servers: [answer.server],
    expected: "the request's result",
    got: `${words.got} after ${Math.round((answer.atUs - delivery.atUs) / 1_000)} ms`,
    evidence: [lineOf(delivery, `the request reaches ${leader}`), lineOf(answer, `${leader} ${words.line}`)],
    evidenceAt: [delivery.n, answer.n],
  };
}

interface Settings {
  id: string;
  title: string;
  /** Skips programs with their own message formats, in which ErrWrongLeader may have other meanings. */
  needsFormats?: true;
  /** Silence counts as a refusal too. That needs a service in which a request waits for nothing but its entry. */
  mustAnswer?: true;
}

const OF_A_STORE: Settings = { id: "a-healthy-leader-doesn-t-refuse", title: "A healthy leader doesn't refuse a put" };

/** Checks the replies to `method`. A refused write may still take effect, so its client can't tell what happened. */
export function leadersDontRefuse(method: string, settings: Partial<Settings> = {}): ReturnType<typeof law> {
  const { id, title, needsFormats, mustAnswer } = { ...OF_A_STORE, ...settings };
  return law(title, { id, isSafety: false, kind: "other" }, (run) => {
    if (needsFormats && run.hasOwnMessages) return {};
    const leaders = new Leaders();
    const requests = new Map<number, EventOf<"send">>();
    const arrivals = new Map<number, Arrival>();
    // The turn of a refusal may also end the reign, so a refusal is reported only after that turn.
    const refusals = new Map<Reign | undefined, Refusal>();
    const refusalBefore = (server: NodeId, atUs: number): LawFinding | undefined => {
      const refusal = refusals.get(leaders.reigns.get(server));
      return refusal !== undefined && refusal.atUs < atUs ? refusal.finding : undefined;
    };
    const refusedBy = (answer: EventOf<"answer">, arrival: Arrival, reign: Reign): Arrival | undefined => {
      const { status } = fieldsOf(JSON.parse(answer.reply));
      if (status === "ErrWrongLeader") return mayRefuse(arrival, reign, answer.atUs) ? undefined : arrival;
      reign.hasServed ||= status === "OK" && reign.appliedUs >= arrival.delivery.atUs;
      if (!mustAnswer || answer.atUs - arrival.delivery.atUs > PROMPT_US) return undefined;
      return [...arrivals.values()].find((each) => isForgotten(each, reign, arrival.delivery));
    };
    return {
      ...leaders.handlers,
      boot({ server }) {
        for (const [call, { delivery }] of arrivals) if (delivery.server === server) arrivals.delete(call);
      },
      send(event) {
        leaders.send(event);
        if (event.method === method) requests.set(event.call, event);
      },
      deliver(delivery) {
        leaders.arrive(delivery);
        const request = requests.get(delivery.call);
        const reign = leaders.reigns.get(delivery.server);
        const wasInStep = reign !== undefined && reign.appliedUs > reign.troubleUs;
        if (request !== undefined) arrivals.set(delivery.call, { request, delivery, reign, wasInStep });
        return refusalBefore(delivery.server, delivery.atUs);
      },
      answer(answer) {
        leaders.send(answer);
        const arrival = arrivals.get(answer.call);
        arrivals.delete(answer.call);
        const reign = arrival?.reign;
        const refused = reign && refusedBy(answer, arrival!, reign);
        if (reign === undefined || refused === undefined || refusals.has(reign)) return;
        const mayBePoll = isNewAt(reign, arrival!.delivery.atUs);
        const atUs = answer.atUs + (mayBePoll ? TIMER_LAG_US : 0);
        refusals.set(reign, { atUs, mayBePoll, finding: findingOf(run, refused, reign, answer) });
      },
      fire(event) {
        leaders.fire(event);
        const reign = leaders.reigns.get(event.server);
        const refusal = refusals.get(reign);
        if (refusal?.mayBePoll && event.atUs <= refusal.atUs) refusals.delete(reign);
        return refusalBefore(event.server, event.atUs);
      },
      end: () => [...leaders.reigns.keys()].map((server) => refusalBefore(server, Infinity)).find(Boolean),
    };
  });
}
