/** Sets the traps of one round, which decide how likely a stall is in each window. */
import type { Trap, Until } from "../../../engine/cluster/stalls";
import type { Window } from "../../../engine/realm/mailbox";
import type { NodeId } from "../../../engine/trace/event";
import type { Stage } from "../stage";

/** A round's chance of a stall in each window. A high one tries many windows, and a low one lets threads reach later ones. */
const CHANCES_PPM = [150_000, 300_000, 450_000];

export class Traps {
  private readonly ppm: number;

  constructor(
    private readonly stage: Stage,
    private draw: number,
  ) {
    this.ppm = stage.dice.pick(CHANCES_PPM);
  }

  /** Stalls some of the threads that run on these servers from now on. Each waits for a random one of `untils`. */
  set(servers: readonly NodeId[], ...untils: Until[]): void {
    this.replace({ servers, untils, chancePpm: (window) => this.chancePpm(window) });
  }

  /** Stalls nothing. Returns a set that collects the keys of the windows that a server passes, until the next trap is set. */
  observe(server: NodeId): ReadonlySet<number> {
    const keys = new Set<number>();
    const chancePpm = ({ key }: Window): number => {
      keys.add(key);
      return 0;
    };
    this.replace({ servers: [server], untils: ["end"], chancePpm });
    return keys;
  }

  /** Like {@link set}, but spares the `usual` windows, so that the server gets far enough to reach the others. */
  setOutside(usual: ReadonlySet<number>, server: NodeId, ...untils: Until[]): void {
    const chancePpm = (window: Window): number => (usual.has(window.key) ? 0 : 2 * this.chancePpm(window));
    this.replace({ servers: [server], untils, chancePpm });
  }

  /** Spares the first window that is reached. When a reply arrives, a stall there would be no more than a late reply. */
  setAfterFirst(server: NodeId, ...untils: Until[]): void {
    let first: number | undefined;
    const chancePpm = (window: Window): number =>
      window.key === (first ??= window.key) ? 0 : 2 * this.chancePpm(window);
    this.replace({ servers: [server], untils, chancePpm });
  }

  /** A stalled lock holder hides other stalls. Under a service, the replica has already been tested by earlier lab parts. */
  private chancePpm({ holdsLock, isInReplica }: Window): number {
    return this.ppm / (holdsLock ? 2 : 1) / (isInReplica && this.stage.cluster.hasService ? 5 : 1);
  }

  private replace(trap: Omit<Trap, "draw">): void {
    this.stage.cluster.stalls!.setTrap({ ...trap, draw: ++this.draw });
  }
}
