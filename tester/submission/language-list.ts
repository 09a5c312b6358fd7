/** The languages that the kit takes beside TypeScript. A browser's bundle gets an empty list. */
import { go } from "./go/language";
import type { GoService } from "./go/service-table";

export const LANGUAGE_LIST = [go];

/** The table of a service's names in each of them. */
export type ServiceTables = { readonly go?: GoService };
