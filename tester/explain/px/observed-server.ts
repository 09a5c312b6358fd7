/** The state that one Multi-Paxos server has revealed in its messages and through `getState`. */
import type { Findings } from "../finding";
import type { Acceptor } from "./acceptor";
import type { Candidacy } from "./candidacy";
import type { PaxosMistake } from "./mistakes";
import type { PaxosRuleName } from "./rule";

export interface ObservedPaxosServer {
  incarnation: number;
  bootedAt: number;
  acceptor: Acceptor;
  candidacy?: Candidacy;
  /** The ballot with which the server leads, according to `getState`. */
  leads?: number | undefined;
  /**
   * The highest slot that the server knows to be decided. We keep it across restarts, since the server may have saved
   * it.
   */
  decided: number;
}

export type PaxosFindings = Findings<PaxosRuleName, PaxosMistake>;
