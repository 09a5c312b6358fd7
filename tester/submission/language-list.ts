/** The languages that the kit supports besides TypeScript. The browser bundle gets an empty list. */
import { go } from "./go/language";
import type { GoService } from "./go/service-table";

export const LANGUAGE_LIST = [go];

/** A lab's description of its service in each of these languages: the packages, constructors and RPC names. */
export type ServiceTables = { readonly go?: GoService };
