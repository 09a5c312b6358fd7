/** The languages that the kit supports besides TypeScript. The browser bundle gets an empty list. */
import { go } from "./go/language";
import type { GoService } from "./go/service-table";

export const LANGUAGE_LIST = [go];

/** For each language, the packages, constructors and RPC names that a lab's service has in that language. */
export type ServiceTables = { readonly go?: GoService };
