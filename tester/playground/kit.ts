/** The course data that the playground page loads. */
import type { HandRules } from "../course/hand-rules";
import type { ExpectedFiles } from "./chosen-files";
import type { FileTexts } from "./file-texts";
import type { ListedTest } from "./messages";
import type { DemoScene } from "./scenes/scene";

export interface ListedLab extends ExpectedFiles {
  lab: string;
  title: string;
  /** The README, as HTML that loads no other files. */
  readme: string;
  tests: readonly ListedTest[];
  /** The subfolder of `starter/` that holds the submission: `vr`, or "" for `starter/` itself. */
  starter: string;
  /**
   * The submission's files that this lab part needs. The editor opens the first one, which has the part's first `todo`.
   */
  files: readonly string[];
  hand: HandRules;
}

/** The contents of `kit.json`: the course data that the page loads. tester/build/site.ts writes it. */
export interface Kit {
  /** The course's default lab parts come first. */
  labs: readonly ListedLab[];
  /** The starter files, keyed by {@link ListedLab.starter}. */
  starters: Readonly<Record<string, FileTexts>>;
  /** Example programs for a lecture, by name. The students' site has none. */
  examples: Readonly<Record<string, FileTexts>>;
  /** Files that the tester reads while it runs, by path. */
  files: FileTexts;
  /** The recorded scenes that the Cluster tab can play. The page opens with the first one. */
  scenes: readonly DemoScene[];
}
