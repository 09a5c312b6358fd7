import type { ReplicaClass, Role, ServiceInterface } from "./entries";

/** A compiled submission: plain data, to be sent to the children that run it. */
export interface Program {
  role: Role;
  /** Name of the protocol that it was compiled for, and what that demands. */
  protocol: string;
  replica: ReplicaClass;
  /** What its role demands, unless that is the replica alone. */
  service?: ServiceInterface | undefined;
  /** One statement, which hands the submission's modules to the code inside the realm. */
  script: string;
  /** JSON of the script's source map; its sources are named as the compiler's `sourceName` does. */
  map: string;
  /** The submission's own files, relative to its folder, sorted. */
  files: string[];
  /** SHA-256 of these files, names and contents, hex. */
  hash: string;
  /** Its student hunts the bug in it. */
  isHunt?: true | undefined;
}
