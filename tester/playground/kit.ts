/** A lab part, and its tests. */
interface ListedLab {
  lab: string;
  title: string;
  /** Its handout, as markup that loads nothing. */
  handout: string;
  tests: readonly { name: string; title: string }[];
}

/** What the site carries of the kit besides its scripts: `kit.json`, as tester/build/site.ts writes it. */
export interface Kit {
  labs: readonly ListedLab[];
  starter: Readonly<Record<string, string>>;
  /** Programs for a lecture: their files, by their names. The students' site has none. */
  examples: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Files that the tester reads while it runs, by path. */
  files: Readonly<Record<string, string>>;
}
