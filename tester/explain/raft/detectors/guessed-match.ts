/** Whether a program's leaders take a follower's log for longer than the follower has confirmed (Raft Figure 2, matchIndex). */
import type { NodeId } from "../../../engine/trace/event";
import type { Scene, SeenCall, World } from "../world";

/** Up to where a success may be taken to count: the end of the leader's own log, or of the last message to that follower. */
interface Guess {
  own: number;
  sent: number;
}

const GUESSES = ["own", "sent"] as const;

/** A program may make a guess as long as its leaders commit all that the guess lets them. */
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

  /** After each turn. */
  see({ world, turn, now, call }: Scene): void {
    const key = keyOf(now);
    if (turn.trigger.kind === "return" && now.isLeader && isSuccess(call, now.term)) {
      const followers = this.guesses.get(key) ?? new Map<NodeId, Guess>();
      this.guesses.set(key, followers);
      const sent = this.sent.get(`${now.id} ${call.send.to}`) ?? 0;
      followers.set(call.send.to, { own: this.lastTaken.get(key) ?? 0, sent });
      // Only entries of its own term are committed by counting, and it has taken all of these.
      const newest = this.lastTaken.get(key) ?? 0;
      const reached = { own: majority(followers, "own", world), sent: majority(followers, "sent", world) };
      for (const guess of GUESSES) if (Math.min(reached[guess], newest) > now.applied) this.contradicted.add(guess);
      this.reached.set(turn.trigger.n, reached);
    }
    for (const effect of turn.effects) {
      if (effect.kind === "started" && effect.isLeader) this.lastTaken.set(key, effect.index);
      const request = effect.kind === "send" ? world.requestOf(effect) : undefined;
      if (effect.kind !== "send" || request?.kind !== "append") continue;
      this.sent.set(`${now.id} ${effect.to}`, request.prevLogIndex + request.entries.length);
    }
  }

  /**
   * Whether a guess that has held all the time lets a leader commit an index on the success that reached it with event `n`.
   * To be asked when the run is over.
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

function keyOf({ id, incarnation, term }: Scene["now"]): string {
  return `${id} ${incarnation} ${term}`;
}

function isSuccess(call: SeenCall | undefined, term: number): call is SeenCall {
  return call?.request?.kind === "append" && call.request.term === term && call.reply?.yes === true;
}
