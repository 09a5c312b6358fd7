/**
 * Writes the sentence that goes with a listing of a service's code in a failure report. It says what the replay shows
 * about a reply or an entry, such as that the server replied when it applied another request's entry.
 *
 * A `Try` is one arrival of a client's request at a server. A step is a read, write, call or condition that the replay
 * recorded, and a pass is the apply loop's iteration over one entry.
 */
import { listed } from "../../base/text/shown";
import { formatSeconds, type EventOf } from "../../engine/trace/event";
import { inputsOf, readsOf } from "../replay/flow";
import { changedField, pathOf } from "../replay/names";
import type { RecordedStep } from "../replay/probed";
import type { RequestSteps, TrySteps } from "./request-steps";
import type { ServiceOperation, Try } from "./service-run";

/** The most earlier indices to list. */
const INDICES_MAX = 3;
/** Values are compared by this many characters, because the replay may truncate a longer string. */
const VALUE_PREFIX_LENGTH = 20;

/**
 * Says when a server replied, if that is unusual: at once to a retry, at its request's entry for the second time, or at
 * another request's entry. `delivery` is the applied entry that led to the reply, and `isOwn` says whether it holds
 * this request.
 */
export function describeReply(
  steps: RequestSteps,
  attempt: Try,
  { handler, delivery, isOwn }: TrySteps,
): string | undefined {
  const { service, entries } = steps;
  const { arrival, answer } = attempt;
  if (answer === undefined || !service.hasLog(arrival.server)) return undefined;
  if (delivery?.kind !== "apply") return describeRetry(steps, attempt);
  const replied = `${service.name(arrival.server)} replied to ${service.describeRequest(attempt)}`;
  if (service.turnOf(delivery) !== service.turnOf(answer)) return undefined;
  if (!isOwn) {
    const other = describeOtherEntry(steps, attempt, delivery, handler);
    return other && `${replied} when it applied index ${delivery.index}, ${other}`;
  }
  const earlier = entries.appliedBy(arrival.server, attempt, delivery.n).map(({ index }) => index);
  const indices = [...new Set(earlier)].filter((index) => index !== delivery.index).slice(-INDICES_MAX);
  if (indices.length === 0) return undefined;
  const places = `${indices.length === 1 ? "index" : "indices"} ${listed(indices.map(String))}`;
  return `${replied} when it applied index ${delivery.index}. It had already applied the same request at ${places}.`;
}

/**
 * Describes a server that answers a repeated request in the turn of its arrival, without saving or sending anything,
 * although it got the first copy as leader.
 */
function describeRetry({ service }: RequestSteps, attempt: Try): string | undefined {
  const { operation, send, arrival, answer } = attempt;
  const { trigger, effects = [] } = service.turnOf(answer!) ?? {};
  const first = operation.tries.find((each) => each.send.args === send.args && each.send.to === send.to)!;
  if (trigger !== arrival || effects.some(({ kind }) => kind === "save" || kind === "send")) return undefined;
  if (first.arrival === arrival || !first.isAtLeader) return undefined;
  const firstArrival = `${service.name(send.to)} first got ${service.describeRequest(attempt)} at ${formatSeconds(first.arrival.atUs)}`;
  return `${firstArrival}. It replied to ${arrival.copy > 0 ? "a duplicate" : "the retry"} at once, without a new entry.`;
}

function describeOtherEntry(
  steps: RequestSteps,
  attempt: Try,
  entry: EventOf<"apply">,
  handler: readonly RecordedStep[],
): string | undefined {
  const { service, entries, run } = steps;
  const other = entries.tryIn(entry);
  if (other === undefined) return undefined;
  const boot = service.eventsOf("boot", entry.server, other.arrival.n, attempt.arrival.n).at(-1);
  const age =
    boot === undefined ? "" : `, from before ${service.name(entry.server)} restarted at ${formatSeconds(boot.atUs)}`;
  // The handler has registered itself under these values, to be woken later.
  const keys = handler.filter(({ probe }) => changedField(probe)).flatMap((step) => readsOf(run, step));
  const nameOf = ({ probe }: RecordedStep): string => pathOf(probe).at(-1) ?? "";
  const shared = keys.find((key) => entries.hasField(entry, nameOf(key), key.result));
  const same = shared === undefined ? "" : ` Both have the same ${nameOf(shared)}, ${shared.result}.`;
  return `which holds ${service.describeRequest(other)}${age}.${same}`;
}

/** Returns the step at which the apply loop's pass over an entry stored the value of a write in a field. */
export function findStore(
  { run }: RequestSteps,
  pass: readonly RecordedStep[],
  { invoke }: ServiceOperation,
): RecordedStep | undefined {
  const value = JSON.stringify(invoke.value ?? "").slice(0, VALUE_PREFIX_LENGTH);
  const changes = pass.filter(({ probe }) => changedField(probe) !== undefined);
  return changes.find((step) => inputsOf(run, step).some(({ result }) => result.startsWith(value)));
}

/** If another server skipped an entry that one executed, names the first field in which their passes differed. */
export function describeDivergence(
  steps: RequestSteps,
  entry: EventOf<"apply">,
  write: ServiceOperation,
): string | undefined {
  const { service } = steps;
  const ownPass = steps.ofWholePass(entry);
  if (ownPass.length === 0) return undefined;
  const isStored = findStore(steps, ownPass, write) !== undefined;
  const others = service.eventsOf("apply").filter((each) => each.index === entry.index && each.server !== entry.server);
  for (const other of others) {
    const pass = steps.ofWholePass(other);
    if (pass.length === 0 || (findStore(steps, pass, write) !== undefined) === isStored) continue;
    const [executed, skipped] = (isStored ? [entry, other] : [other, entry]).map(({ server }) => service.name(server));
    const difference = `${executed} executed index ${entry.index}, but ${skipped} didn't`;
    // `fork` is the first condition with different outcomes in the two passes. Report the first field before it that
    // they read differently.
    const fork = ownPass.findIndex((step, i) => step.probe.kind === "test" && step.result !== pass.at(i)?.result);
    const isDifferent = (step: RecordedStep, i: number): boolean =>
      i < fork && step.probe === pass.at(i)?.probe && step.probe.kind === "read" && step.result !== pass[i].result;
    const at = ownPass.findIndex((step, i) => isDifferent(step, i) && pathOf(step.probe).length > 1);
    if (at < 0) return `${difference}.`;
    const values = `${ownPass[at].result} on ${service.name(entry.server)}, and ${pass[at].result} on ${service.name(other.server)}`;
    return `${difference}: ${ownPass[at].probe.text} was ${values}.`;
  }
  return undefined;
}
