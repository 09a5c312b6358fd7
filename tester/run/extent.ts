import { ofKind, type Edit } from "../engine/trace/edit";
import type { Edits } from "../engine/trace/edits";
import type { Trace } from "../engine/trace/trace";

/** The size of a run, which shrinking tries to reduce. */
export interface Extent {
  servers: number;
  /** The number of injected faults, servers that never boot, and messages that were randomly lost, duplicated or delayed. */
  faults: number;
  /** The number of `start` calls and clerk operations. */
  commands: number;
  /** The number of requests and replies that arrived. */
  delivered: number;
  lengthUs: number;
  /** Edits that each remove one element of the run, in order. */
  dispensable: readonly Edit[];
  /** Edits that each halve one wait, in order. */
  halvable: readonly Edit[];
}

export function extentOf({ events }: Trace, edits: Edits): Extent {
  const { dispensable, halvable } = edits;
  const faults = ofKind(dispensable, "pardon").length;
  const lengthUs = events.at(-1)?.atUs ?? 0;
  const extent = { servers: 0, faults, commands: 0, delivered: 0, lengthUs, dispensable, halvable };
  for (const event of events) {
    switch (event.kind) {
      case "run":
        extent.servers = event.servers;
        // A server that never boots counts as a fault, even if the shrinker removed it.
        for (let id = 0; id < event.servers; id++) if (edits.isAbsent(id)) extent.faults++;
        break;
      case "fault":
        if (event.fault > 0) extent.faults++;
        break;
      case "crash":
      case "pause":
      case "stall":
        extent.faults++;
        break;
      case "start":
      case "invoke":
        extent.commands++;
        break;
      case "deliver":
      case "return":
        extent.delivered++;
        break;
      default:
        break;
    }
  }
  return extent;
}
