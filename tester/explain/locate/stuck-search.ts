/** Finds what explains a lack of progress in a run's replay, and the hit at which a node is stuck. */
import type { NodeId } from "../../engine/trace/event";
import type { Remark } from "../annotated-hit";
import type { Fact, ServerWait } from "../diagnosis";
import { isAboutProgress } from "../ranking";
import { isAboutReplicas } from "../service/layers";
import { isDeadlock } from "../stuck/held-threads";
import { findHeldLock } from "../stuck/locks";
import { findStoppedReader } from "../stuck/stopped-reader";
import { PROGRESS_LOCATORS } from "./progress-locators";
import type { Suspect } from "./run-cursor";
import { showPass } from "./service-code";
import { OPERATION_LOCATORS } from "./service-locators";
import { Search } from "./search";

/** What explains a lack of progress. */
export type Stuck =
  /** A lock is never released, or a service has stopped reading. That explains more than any rule or stack. */
  | { kind: "locked"; remark: Remark }
  /** What stopped or keeps repeating on `node`, and what the replay adds. */
  | { kind: "facts"; facts: Fact[]; node: NodeId | undefined; remark: Remark | undefined }
  /** Nothing is known but what a server was waiting for. */
  | { kind: "waiting"; wait: ServerWait };

export interface Located {
  hit?: Suspect;
  stuck?: Stuck | undefined;
}

export class StuckSearch extends Search {
  /**
   * Explains a lack of progress, from a lock, a stopped reader or the most informative fact. It says only what the
   * recording shows.
   */
  locate(): Located {
    const { violation, report } = this;
    const locators = this.isRaft ? { ...PROGRESS_LOCATORS, ...OPERATION_LOCATORS } : OPERATION_LOCATORS;
    const facts = this.factsFor(locators);
    // If a server has broken a rule, a leader that steps down is probably its victim.
    const fact = facts.find(({ kind }) => kind !== "steps-down" || this.rule === undefined);
    const nodes = fact?.nodes ?? [];
    const mayBeLocked = fact !== undefined || isDeadlock(violation) || isAboutProgress(violation);
    const lockHolder = mayBeLocked ? this.locateHeldLock(nodes) : undefined;
    if (lockHolder !== undefined) return { hit: lockHolder, stuck: { kind: "locked", remark: lockHolder.remark! } };
    const reader = this.locateStoppedReader(nodes);
    if (reader !== undefined) return reader;
    if (report.run.stalls !== undefined) return {};
    if (fact === undefined) return { stuck: this.findFirstWaiting() };
    const hit = this.runLocator(locators[fact.kind], fact, true);
    // If the fact names no node, one that does comes first.
    const opening = nodes.length > 0 ? [] : facts.filter((each) => each.nodes).slice(0, 1);
    return { hit, stuck: { kind: "facts", facts: [...opening, fact], node: nodes.at(0), remark: hit?.remark } };
  }

  /**
   * Looks for a service that has stopped reading applied entries, which explains any deadline that its clients miss.
   */
  private locateStoppedReader(nodes: readonly NodeId[]): Located | undefined {
    const { run, violation } = this;
    if (!this.isUnmet || this.hasProvenRule || !this.hasClients) return undefined;
    // A replica that falls behind is held up only by its own service.
    const others = isAboutReplicas(run.events, violation) ? [] : run.ids;
    const servers = [...nodes, ...violation.servers, ...others];
    const reader = findStoppedReader(run, servers, violation.n);
    if (reader === undefined) return undefined;
    const hit = reader.wait ?? (reader.lastPass && showPass(run, reader.lastPass));
    return { hit, stuck: { kind: "locked", remark: reader.remark } };
  }

  /**
   * Looks for a lock that is never released. If a rule was certainly broken, only the servers involved are searched,
   * because a lock on an unrelated server doesn't outrank that rule.
   */
  private locateHeldLock(nodes: readonly NodeId[]): Suspect {
    const { run, violation } = this;
    const others = this.hasProvenRule ? [] : run.events.flatMap((event) => (event.kind === "boot" ? event.server : []));
    return findHeldLock(run, [...nodes, ...violation.servers], others, violation.n);
  }

  /** Without a fact, finds what the first of the violation's servers was waiting for. */
  private findFirstWaiting(): Stuck | undefined {
    const { diagnosis } = this.report;
    const waiting = diagnosis?.waiting.find(({ server }) => this.violation.servers.includes(server));
    if (waiting === undefined || this.rule !== undefined || diagnosis?.facts?.length) return undefined;
    return { kind: "waiting", wait: waiting };
  }
}
