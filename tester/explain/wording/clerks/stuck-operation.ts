/** Words the facts about an operation that took too long. */
import { counted } from "../../../base/text/counted";
import { brief } from "../../../engine/trace/brief";
import { formatSeconds } from "../../../engine/trace/event";
import type { RpcAttempt, ServiceOperation } from "../../service/service-run";
import type { StuckOperationFact, AtFollowers, AtLeader } from "../../service/stuck-operation";
import type { Wording, Names } from "../wording";
import { describeClientRequest } from "./operations";

export const STUCK_OPERATION_FACTS: Wording<StuckOperationFact> = {
  /** C0 sent no request to any server in this test after 1.200 s. (RPCs to nonexistent servers aren't traced.) */
  "client-silent": ({ last, operation }, { name }) =>
    `${name(operation.invoke.server)} sent no request to any server in this test after ${formatSeconds(last.atUs)}.`,
  /** S1 left C0's request unanswered for 9.000 s. It stopped being leader at 2.000 s. */
  "request-waits": ({ operation, server, waitUs, apply, deposed }, { name }) => {
    const waited = `${name(server)} left ${name(operation.invoke.server)}'s request unanswered for ${formatSeconds(waitUs)}.`;
    if (apply !== undefined)
      return `${waited} A matching entry was sent to its applyCh at ${formatSeconds(apply.atUs)}.`;
    return deposed === undefined ? waited : `${waited} It stopped being leader at ${formatSeconds(deposed.atUs)}.`;
  },
  "no-leader-asked": describeServersAsked,
  "reply-not-taken": describeServersAsked,
  "leader-refuses": describeServersAsked,
};

/** "C0 waits for its get.", and then what the servers did. */
function describeServersAsked(
  { operation, asked }: { operation: ServiceOperation; asked: AtLeader | AtFollowers },
  names: Names,
): string {
  const { invoke, ok } = operation;
  const client = names.name(invoke.server);
  const opening = ok
    ? `${client}'s ${invoke.op} took ${formatSeconds(ok.atUs - invoke.atUs)}.`
    : `${client} waits for its ${invoke.op}.`;
  return `${opening} ${asked.kind === "leader" ? describeLeader(asked, operation, names) : describeFollowers(asked, operation, names)}`;
}

/** S1 received 3 of C0's last 9 get requests as leader, applied 2 entries meanwhile, and replied to none of them. */
function describeLeader(
  { last, sent, received, applied, successor }: AtLeader,
  { invoke }: ServiceOperation,
  { name }: Names,
): string {
  const lastOf = `${name(invoke.server)}'s last`;
  const request = describeClientRequest(last.send, invoke);
  const requests =
    sent === 1 ? `${lastOf} ${request} request` : `${received.length} of ${lastOf} ${sent} ${request} requests`;
  const replaced = successor === undefined ? "" : ` ${name(successor)} has replaced it as leader.`;
  return `${name(last.send.to)} received ${requests} as leader, applied ${counted(applied, "entry", "entries")} meanwhile, and ${describeLastAnswer(received)}.${replaced}`;
}

/** All 12 of its requests went to S0, S2. None reached a leader. (With one follower, the test may have forced that.) */
function describeFollowers(
  { servers, requests, isPaused, applied }: AtFollowers,
  { attempts }: ServiceOperation,
  { name }: Names,
): string {
  const all = attempts.length;
  const share = requests.length === all ? `All ${all} of its` : `The last ${requests.length} of its ${all}`;
  const went = `${share} requests went to ${servers.map(name).join(", ")}`;
  if (servers.length > 1) return `${went}. None reached a leader.`;
  if (isPaused) return `${went}.`;
  return `${went}, which ${applied === undefined ? "" : `has applied up to index ${applied}, and `}${describeLastAnswer(requests)}.`;
}

/** `last replied with "ErrWrongLeader"`. Truncating the whole reply could cut off its error code. */
function describeLastAnswer(attempts: readonly RpcAttempt[]): string {
  const reply = attempts.findLast(({ answer }) => answer)?.answer?.reply;
  if (reply === undefined) return "replied to none of them";
  return `last replied with ${brief(/"Err[A-Z]\w*"/.exec(reply)?.[0] ?? reply, 40)}`;
}
