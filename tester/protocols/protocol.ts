import type { Law } from "../laws/law";
import type { Differences } from "../engine/cluster/protocol-differences";
import type { ProtocolInterface } from "../engine/runtime/entries";
import type { Numbers } from "../engine/trace/numbers";
import type { Voting } from "../engine/trace/majority";

/** Titles and sources for laws and demands, keyed by name. */
export type LawWording = Readonly<Record<string, Partial<Pick<Law, "title" | "source">>>>;

/** The tester's description of a replication protocol. The rest of the tester knows only the interface (api.ts). */
export interface Protocol extends ProtocolInterface {
  /** The name for headings. The default is `name`. */
  title?: string;
  /** The assumptions that Raft's scenarios make and that don't hold for this protocol. */
  differences?: Differences;
  /**
   * The protocol's definition of a majority. The default is more than half of the servers. A larger quorum needs its
   * own tests, because the built-in ones require progress from a bare majority. Some checks of the diagnosis count
   * replies without weighting them, so a dialect with weighted votes must list those in its `without` field.
   */
  voting?: Voting;
  /** The protocol's names for a term and an index. The default is Raft's. */
  numbers?: Numbers;
  /** The topic of each RPC method, for filtering logs. */
  topics: Readonly<Partial<Record<string, "vote" | "log">>>;
  /** The protocol's own laws, in addition to the general ones (laws/laws.ts). */
  laws: readonly Law[];
  /** Titles and sources of the general laws and demands, from this protocol's papers. The default is Raft's wording. */
  lawWords?: LawWording;
}
