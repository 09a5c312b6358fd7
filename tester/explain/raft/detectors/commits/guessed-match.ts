/** Finds out whether leaders guess matchIndex, instead of taking what the follower has confirmed (Raft Figure 2). */
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import type { Seen, SeenCall } from "../../seen";
import type { Scene, World } from "../../world";

/** The two usual guesses for a success: the end of the leader's own log, and of its last message to that follower. */
interface Guess {
  own: number;
  sent: number;
}

const GUESSES = ["own", "sent"] as const;

/** A guess is ruled out as soon as a leader commits less than it would allow. */
export class GuessedMatch {
  private readonly contradicted = new Set<keyof Guess>();
  /** `leader incarnation term` → follower → guess at its last success. */
  private readonly guesses = new Map<string, Map<NodeId, Guess>>();
  /** By the event with which a success reached its leader: what a majority has by each guess. */
  private readonly reached = new Map<number, Guess>();
  /** Ends of the last messages: `leader follower`. */
  private readonly sent = new Map<string, number>();
  /** The last command that each leader has taken in a term. */
  private readonly lastTaken = new Map<string, number>();

  /** Call this after each turn. */
  see({ world, turn, now, call }: Scene): void {
    const key = keyOf(now);
    if (turn.trigger.kind === "return" && now.isLeader && isSuccess(call, now.term))
      this.seeSuccess(turn.trigger, now, world);
    for (const effect of turn.effects) {
      if (effect.kind === "started" && effect.isLeader) this.lastTaken.set(key, effect.index);
      const request = effect.kind === "send" ? world.requestOf(effect) : undefined;
      if (effect.kind !== "send" || request?.kind !== "append") continue;
      this.sent.set(`${now.id} ${effect.to}`, request.prevLogIndex + request.entries.length);
    }
  }

  private seeSuccess({ from, n }: EventOf<"return">, now: Seen, world: World): void {
    const key = keyOf(now);
    const followers = this.guesses.get(key) ?? new Map<NodeId, Guess>();
    this.guesses.set(key, followers);
    const sent = this.sent.get(`${now.id} ${from}`) ?? 0;
    followers.set(from, { own: this.lastTaken.get(key) ?? 0, sent });
    // Only entries of its own term are committed by counting, and it has taken all of these.
    const newest = this.lastTaken.get(key) ?? 0;
    const reached = { own: majority(followers, "own", world), sent: majority(followers, "sent", world) };
    for (const guess of GUESSES) if (Math.min(reached[guess], newest) > now.applied) this.contradicted.add(guess);
    this.reached.set(n, reached);
  }

  /**
   * Whether a guess that has held all the time lets a leader commit an index on the success that reached it with event `n`.
   * Call this when the run is over.
   */
  explains(n: number, index: number): boolean {
    const reached = this.reached.get(n);
    return GUESSES.some((guess) => !this.contradicted.has(guess) && (reached?.[guess] ?? 0) >= index);
  }
}

/** How far a majority's logs reach by a guess, the leader's own among them. */
function majority(followers: ReadonlyMap<NodeId, Guess>, guess: keyof Guess, world: World): number {
  return world.reachedWith([...followers.values()].map((each) => each[guess]));
}

function keyOf({ id, incarnation, term }: Seen): string {
  return `${id} ${incarnation} ${term}`;
}

function isSuccess(call: SeenCall | undefined, term: number): boolean {
  return call?.request?.kind === "append" && call.request.term === term && call.reply?.yes === true;
}
