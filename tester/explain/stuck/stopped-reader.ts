/**
 * Finds a service that has stopped reading the messages (committed entries and snapshots) that its replica delivers,
 * and where its reader waits. It works on the recording of a failed run's replay. A pass is the reader's handling of
 * one message.
 */
import type { NodeId } from "../../engine/trace/event";
import type { AnnotatedHit, Remark } from "../annotated-hit";
import type { Recording } from "../replay/recording";
import type { Delivery, Stretch } from "../replay/service-tasks";
import { RequestHits } from "../service/request-hits";
import { NodeActivity } from "./node-activity";
import { blockingHitAt } from "./waits";

/** The tester may slow down a running service, but not for this long. */
const UNREAD_MIN_US = 2_000_000;

export interface StoppedReader {
  remark: Remark;
  /** Where the reader waits. It is undefined if the reader has ended, or never began. */
  wait?: AnnotatedHit | undefined;
  lastPass?: Stretch | undefined;
}

/** Returns the messages that a running server's service has left unread for long. */
function findUnread({ run, node, to, turnsSinceBoot }: NodeActivity): readonly Delivery[] {
  const { tasks, service } = RequestHits.of(run);
  const { kind } = service.last(node, "boot", "resume", "pause", "crash", "kill") ?? {};
  const unread =
    (kind === "boot" || kind === "resume") && turnsSinceBoot.length > 0 ? tasks.unreadAfter(turnsSinceBoot[0]) : [];
  const heldUs = service.last(node, "resume", "stall", "unstall")?.atUs ?? 0;
  return unread.length > 0 && run.events[to].atUs - Math.max(unread[0].atUs, heldUs) >= UNREAD_MIN_US ? unread : [];
}

function findStoppedReaderOn(run: Recording, server: NodeId, n: number): StoppedReader | undefined {
  const { tasks } = RequestHits.of(run);
  const activity = new NodeActivity(run, server, n, n);
  const unread = findUnread(activity);
  if (unread.length === 0) return undefined;
  const turn = activity.turnsSinceBoot.find((each) => tasks.hasPass(each));
  const lastPass = turn && tasks.passesIn(turn).at(-1);
  const remark = { kind: "stopped-reader", server, unread, lastRead: lastPass?.pass!.delivery } as const;
  if (lastPass === undefined) return { remark };
  const own = tasks.follow(lastPass, n).waits.filter(({ probe }) => tasks.isInService(probe));
  // If the reader waits for its next message, it hasn't stopped. It only took several messages in one pass.
  if (own.some(({ probe }) => tasks.isReceive(probe))) return undefined;
  const wait = activity.openWaits().find(({ id }) => own.some(({ result }) => parseInt(result) === id));
  if (wait === undefined) return lastPass.turn.effects.includes(unread.at(-1)!) ? undefined : { remark, lastPass };
  return { remark: { ...remark, wait }, wait: blockingHitAt(activity, wait), lastPass };
}

/**
 * For a recording in which no apply loop was found: whether the service has read nothing. That is so if its code was
 * recorded, and no client's operation ever returned.
 */
function isNeverRead(run: Recording): boolean {
  const { tasks, service } = RequestHits.of(run);
  const boots = service.eventsOf("boot").flatMap(({ n }) => run.lines.turnAt(n) ?? []);
  const isRecorded = boots.some((turn) => run.lines.branchesOf(turn).some((branch) => tasks.isInService(branch)));
  return isRecorded && service.operations.every(({ ok }) => ok === undefined);
}

/** Looks at the servers among some nodes, in order. The run ends with event `n`. */
export function findStoppedReader(run: Recording, nodes: readonly NodeId[], n: number): StoppedReader | undefined {
  const { tasks } = RequestHits.of(run);
  if (tasks.head === undefined && !isNeverRead(run)) return undefined;
  for (const server of new Set(nodes.filter((id) => id < run.servers))) {
    const found = findStoppedReaderOn(run, server, n);
    if (found !== undefined) return found;
  }
  return undefined;
}
