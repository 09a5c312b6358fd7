/** The languages that the kit supports besides TypeScript. The browser bundle gets an empty list. */
import { go } from "./go/language";
import type { GoService } from "./go/service-table";

export const LANGUAGE_LIST = [go];

/** A service's table of names for each of these languages. */
export type ServiceTables = { readonly go?: GoService };
