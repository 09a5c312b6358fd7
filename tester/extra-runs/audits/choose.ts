/**
 * Chooses the audits of a passing run. Each replays the run up to one event, and then cuts the power or leaves only a
 * bare majority connected. Audits start at each kind of suspicious event (moments.ts), and at a sample of the other
 * events.
 *
 * A power cut needs a protocol that saves its state, and a run in which the test itself crashes a server. So no audit
 * depends on saved state in Labs 2A and 2B, or in the crash-free tests of Lab 3A. In Labs 2C, 2D and PX-2, an entry
 * that is applied before a majority has saved it causes a power cut in any run.
 *
 * A power cut is cheap. Every other audit must first repeat the run up to its moment. Reconsider that if a realm can be
 * copied.
 */
import type { Stream } from "../../engine/sim/random";
import type { Audit } from "../../engine/trace/edit";
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { findMoments, SYMPTOMS, type AuditMoment } from "./moments";
import { majorityIn } from "../../protocols/protocols";
import { withoutTimers } from "../../engine/trace/timers";

/** The maximum number of audits per run for each kind of suspicious event. */
const AUDITS_PER_SYMPTOM = 2;

export interface AuditOptions {
  /** Where an audit may cut the power. At any other event, the audit only disconnects servers. */
  powerFails: "anywhere" | "when few servers have saved an entry" | "nowhere";
  /** The number of events to audit. Random ones are added if too few are suspicious. */
  sample: number;
  /** Only events with a higher number are audited. */
  after: number;
}

/** Returns the audits of a run, the most promising first. */
export function chooseAudits(events: readonly TraceEvent[], options: AuditOptions, rng: Stream): Audit[] {
  const { servers } = events[0] as EventOf<"run">;
  const { size } = majorityIn(events);
  const moments = findMoments(withoutTimers(events), options.powerFails === "anywhere").filter(
    ({ n }) => n > options.after,
  );
  const byKind = Map.groupBy(moments, ({ kind }) => kind);
  const suspicious = SYMPTOMS.flatMap((symptom) => rng.sample(byKind.get(symptom) ?? [], AUDITS_PER_SYMPTOM));
  const kinds = [...byKind.values()];
  const count = kinds.length === 0 ? 0 : Math.max(0, options.sample - suspicious.length);
  // Pick a kind first and then a moment of that kind, so that rare kinds are audited as often as common ones.
  const sample = new Set(Array.from({ length: count }, () => pickEarlyMoment(rng.pick(kinds), rng)));
  return [...suspicious, ...sample].map((moment) => ({
    kind: isPowerCut(moment, options) ? "powerCut" : "isolation",
    n: moment.n,
    members: chooseMajority(moment, servers, size, rng),
  }));
}

function isPowerCut({ kind }: AuditMoment, { powerFails }: AuditOptions): boolean {
  // An unsaved acknowledgment does no harm until the leader counts it, so don't cut the power before then.
  if (powerFails === "nowhere" || kind === "acknowledged without saving") return false;
  return powerFails === "anywhere" || kind === "applied an entry that few servers had saved";
}

/** Picks a random moment. It favors early ones, because an audit has to replay the run up to its moment. */
function pickEarlyMoment(moments: readonly AuditMoment[], rng: Stream): AuditMoment {
  const a = rng.pick(moments);
  const b = rng.pick(moments);
  return a.n < b.n ? a : b;
}

/** Returns the servers that keep running after a moment. The first one starts an election first. */
function chooseMajority(
  { kind, included, excluded }: AuditMoment,
  servers: number,
  size: number,
  rng: Stream,
): NodeId[] {
  // The majority is filled with the moment's `included` servers, then with random ones, and with `excluded` last.
  const shuffledIds = rng.shuffle(Array.from({ length: servers }, (_, id) => id));
  // For these two kinds, `included` is the requester and then the server that replied. The requester must campaign
  // first.
  const isOrdered = kind === "voted for a lagging candidate" || kind === "acknowledged without saving";
  const preferred = isOrdered ? included : shuffledIds.filter((id) => included.includes(id));
  const members = [...new Set([...preferred, ...shuffledIds.filter((id) => id !== excluded), ...shuffledIds])];
  const majority = members.slice(0, size);
  // A server whose state has just changed may reveal a bug either as a candidate or as a voter, so vary who campaigns
  // first.
  return kind === "new term" || kind === "snapshot" ? rng.shuffle(majority) : majority;
}

/** Audits seed their random choices with this count, so that adding a print doesn't make a failure go away. */
export function lengthWithoutPrints(events: readonly TraceEvent[]): number {
  return events.length - withoutTimers(events).filter(({ kind }) => kind === "log").length;
}
