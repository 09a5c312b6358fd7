/** Follows which servers lead, and what may have kept each from committing. */
import { reliable, SETTLE_MS, type EventOf, type NodeId } from "raftlab/kit";

/** A leader counts as healthy this long after its last trouble. */
const CALM_US = SETTLE_MS * 1_000;

/** The longest time for which an extra run slows down a service, with some slack. */
const LAG_US = 2_000_000;

/**
 * How long a service may take to notice that its server leads a new term. MIT's tests give a deposed leader as long, so
 * no service that passes them polls more slowly.
 */
const NOTICE_MS = SETTLE_MS;

/** One term of one leader. */
export interface Reign {
  term: number;
  electedUs: number;
  /**
   * Whether its service has committed a request and returned OK, and so knows that it leads. The law that reads the
   * replies sets this.
   */
  hasServed?: boolean;
  /** The last time that one of its timers fired. */
  firedUs: number;
  /** The last time that one of its messages was lost or late, or that the tester injected a fault. */
  troubleUs: number;
  /** The last time that it applied an entry. */
  appliedUs: number;
}

export function isHealthySince({ troubleUs }: Reign, atUs: number): boolean {
  return troubleUs <= atUs - CALM_US;
}

/** Whether a service that polls may not know of this term yet. */
export function isNewAt({ electedUs }: Reign, atUs: number): boolean {
  return atUs - electedUs <= NOTICE_MS * 1_000;
}

/** The current leaders, and their troubles. */
export class Leaders {
  readonly reigns = new Map<NodeId, Reign>();
  private readonly killed = new Set<NodeId>();
  /** When the latest message of each call was sent. */
  private readonly sentUs: number[] = [];
  private lagsUntilUs = -Infinity;

  readonly handlers = {
    state: ({ server, term, isLeader, atUs }: EventOf<"state">): undefined => {
      const reign = { term, electedUs: atUs, troubleUs: this.lagsUntilUs, firedUs: -Infinity, appliedUs: -Infinity };
      this.reigns.delete(server);
      if (isLeader && !this.killed.has(server)) this.reigns.set(server, reign);
    },
    apply: ({ server, atUs }: EventOf<"apply">): undefined => {
      const reign = this.reigns.get(server);
      if (reign !== undefined) reign.appliedUs = atUs;
    },
    kill: ({ server }: EventOf<"kill">): undefined => {
      this.killed.add(server);
      this.reigns.delete(server);
    },
    crash: ({ server, atUs }: EventOf<"crash">): undefined => {
      this.killed.delete(server);
      this.reigns.delete(server);
      this.troubleAll(atUs);
    },
    step: ({ slows, atUs }: EventOf<"step">): undefined => {
      if (slows !== undefined) this.troubleAll((this.lagsUntilUs = atUs + LAG_US));
    },
    fault: ({ atUs }: EventOf<"fault">) => this.troubleAll(atUs),
    pause: ({ atUs }: EventOf<"pause">) => this.troubleAll(atUs),
    resume: ({ atUs }: EventOf<"resume">) => this.troubleAll(atUs),
    lose: ({ atUs, from, to }: EventOf<"lose">) => this.trouble(atUs, from, to),
    held: ({ atUs, from, to }: EventOf<"held">) => this.trouble(atUs, from, to),
    return: (event: EventOf<"return">) => this.arrive(event),
  };

  send({ call, atUs }: EventOf<"send" | "answer">): void {
    this.sentUs[call] = atUs;
  }

  arrive({ call, atUs, from, server }: EventOf<"deliver" | "return">): undefined {
    if (atUs - this.sentUs[call] > reliable.maxUs) this.trouble(atUs, from, server);
  }

  fire({ server, atUs }: EventOf<"fire">): void {
    const reign = this.reigns.get(server);
    if (reign !== undefined) reign.firedUs = atUs;
  }

  private trouble(atUs: number, ...nodes: NodeId[]): undefined {
    for (const node of nodes) {
      const reign = this.reigns.get(node);
      if (reign !== undefined) reign.troubleUs = Math.max(reign.troubleUs, atUs);
    }
  }

  private troubleAll(atUs: number): undefined {
    this.trouble(atUs, ...this.reigns.keys());
  }
}
