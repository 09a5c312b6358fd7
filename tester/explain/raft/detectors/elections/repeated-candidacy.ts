/** A candidate whose timer expires starts its next election in a new term (Raft §5.2). */
import type { Scene } from "../../world";
import { Detector } from "../detector";
import { candidacyIn } from "./vote-calls";

/** A request that comes sooner after the first one may just repeat a lost message. */
const NEW_ELECTION_US = 200_000;

export class RepeatedCandidacy extends Detector {
  /** When a server first asked for votes, by `server incarnation term`. */
  private readonly firstAskedUs = new Map<string, number>();

  override end(scene: Scene): void {
    const { turn, now } = scene;
    const call = candidacyIn(scene);
    if (call === undefined || turn.isCut) return;
    const { term } = call.request;
    const key = `${now.id} ${now.incarnation} ${term}`;
    const firstUs = this.firstAskedUs.get(key);
    if (firstUs === undefined) this.firstAskedUs.set(key, call.send.atUs);
    else if (turn.trigger.kind === "fire" && call.send.atUs - firstUs >= NEW_ELECTION_US) {
      const what = `${this.name(now.id)} stands for election in term ${term} again, in which the others have voted`;
      this.report("candidate-tries-again", call.send, [now.id], what, { term, isHint: true });
    }
  }
}
