/** What a server says in a second in which it sends too much: the same, again and again. */
import type { Violation } from "../../../laws/violation";
import { claimOf, hasConfirmed, isBelieved } from "../claimed-match";
import type { Finding, Findings } from "../findings";
import type { RaftRequest } from "../message";
import type { RuleName } from "../rule";
import { termOfEntry } from "../saved-state";
import type { SeenCall } from "../seen";
import type { World } from "../world";

type Append = Extract<RaftRequest, { kind: "append" }>;

/** The budget counts over this time, µs. */
const SECOND_US = 1_000_000;

/** The message that makes up most of a flood of calls, and what its receiver says to it. */
export function flood(world: World, findings: Findings, { law, n, atUs }: Violation): Finding[] {
  const overrun = world.events[n];
  if (law !== "budget" || overrun?.kind !== "overrun") return [];
  const { server } = overrun;
  const sent = [...world.calls.values()].filter(({ send }) => send.server === server && send.atUs > atUs - SECOND_US);
  const same = largestGroup(sent);
  if (same.length < overrun.limit / 4) return [];
  const [first] = same;
  const { to } = first.send;
  const [name, peer] = [findings.name(server), findings.name(to)];
  const { rule, why, isGuess } = causeOf(same, world, peer);
  const what = `${name} sends ${peer} the same message ${same.length.toLocaleString("en-US")} times within a second${why}`;
  // Without a reason, that says no more than the law does.
  const isHint = (isGuess ?? rule === "sends-in-measure") && { isHint: true as const };
  return [{ rule, n: first.send.n, atUs: first.send.atUs, servers: [server, to], what, ...isHint }];
}

function largestGroup(calls: readonly SeenCall[]): SeenCall[] {
  const groups = new Map<string, SeenCall[]>();
  for (const call of calls) {
    const { to, method, args } = call.send;
    const key = `${to} ${method} ${args}`;
    const group = groups.get(key) ?? [];
    groups.set(key, group);
    group.push(call);
  }
  return [...groups.values()].sort((a, b) => b.length - a.length)[0] ?? [];
}

interface Cause {
  rule: RuleName;
  why: string;
  isGuess?: true | undefined;
}

/** A refusal that the log gives reason for has to change the next message (Raft §5.3). */
function causeOf(same: readonly SeenCall[], world: World, peer: string): Cause {
  const [{ request }] = same;
  if (request?.kind !== "append" || !isRefused(same, request.term)) return { rule: "sends-in-measure", why: "" };
  const { rule, why, isGuess } = atReceiver(same[0], request, world) ?? atSender(same[0], request, world);
  return { rule, why: `: entries after index ${request.prevLogIndex}, which ${peer} refuses each time${why}`, isGuess };
}

/** The receiver has what comes before these entries, and refuses them all the same. */
function atReceiver({ send }: SeenCall, { prevLogIndex: prev, prevLogTerm }: Append, world: World): Cause | undefined {
  const { disk, savesNothing, incarnation, booted } = world.server(send.to);
  if (prev === 0) return { rule: "previous-entry-checked", why: ", although it has what comes before them" };
  if (incarnation > 1 && booted !== undefined && termOfEntry(booted, prev) === prevLogTerm)
    return { rule: "restored-as-saved", why: ", although it had saved before its restart what comes before them" };
  if (disk === undefined || savesNothing) return undefined;
  if (prev === disk.base)
    return {
      rule: "positions-count-the-snapshot",
      why: ", although that is the last one that its snapshot covers",
    };
  if (termOfEntry(disk, prev) !== prevLogTerm) return undefined;
  return { rule: "previous-entry-checked", why: ", although it has what comes before them" };
}

function atSender({ send, base }: SeenCall, { prevLogIndex: prev, term }: Append, world: World): Cause {
  const { disk, savesNothing } = world.server(send.to);
  const claim = claimOf(world, { leader: send.server, term, follower: send.to, index: prev });
  if (claim !== undefined && isBelieved(world, claim) === true) {
    const why = `, although it has confirmed index ${prev} in an answer to a message that ended before`;
    return { rule: "match-index-is-acknowledged", why, isGuess: true };
  }
  if (hasConfirmed(world, send.to, prev, send.server))
    return { rule: "sends-in-measure", why: ", although it has confirmed that entry", isGuess: true };
  const isUnknown = disk === undefined || savesNothing || termOfEntry(disk, prev) === undefined;
  // Where its disk can't be read, it may have what it refuses.
  const isGuess = disk === undefined || savesNothing ? true : undefined;
  if (!isUnknown || base === 0 || prev > base) return { rule: "next-index-backs-up", why: "", isGuess };
  const why = `, and the ones before are gone since its own snapshot up to index ${base}`;
  return { rule: "snapshot-sent-where-entries-are-gone", why };
}

/**
 * Whether every answer is a refusal for which the term gives no reason, and most have reached the sender: whoever doesn't wait
 * for answers has another reason to go on.
 */
function isRefused(same: readonly SeenCall[], term: number): boolean {
  const heard = same.filter(({ isReturned }) => isReturned);
  return heard.length * 2 > same.length && heard.every(({ reply }) => reply?.yes === false && reply.term === term);
}
