/**
 * The contents of `declarations.json`: the types that the editor's TypeScript needs. tester/build/site.ts writes it.
 */
import type { ReplicaClass, ServiceInterface } from "../../engine/runtime/entries";
import type { FileTexts } from "../file-texts";

export interface Declarations {
  /** The declaration files of the standard library and of the kit, by path. */
  files: FileTexts;
  /** The class that a submission must export, by protocol. */
  replicas: Readonly<Record<string, ReplicaClass>>;
  services: readonly ServiceInterface[];
}

/** The folder of the standard library's declaration files. */
export const LIB_FOLDER = "/lib";
