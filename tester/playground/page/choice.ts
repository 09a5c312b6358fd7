/** The playground's form that selects the lab part, test and seeds. The browser remembers the selection. */
import { find } from "../../report/element";
import { SEED_FORMS } from "../../course/tiers";
import { parseByHandSize } from "../../course/hand-rules";
import type { Kit, ListedLab } from "../kit";
import type { TestRequest } from "../messages";
import { parseSeedsField } from "../seeds";
import type { StoredGroup } from "./storage";

export class TestChoice {
  private readonly lab = find<HTMLSelectElement>("lab");
  private readonly test = find<HTMLSelectElement>("test");
  private readonly seeds = find<HTMLInputElement>("seeds");

  private part: ListedLab | undefined;

  /** @param onLabChange is called with the initial lab part, and again whenever the lab part changes */
  constructor(
    private readonly labs: Kit["labs"],
    stored: StoredGroup,
    private readonly onLabChange: (lab: ListedLab) => void,
  ) {
    this.lab.replaceChildren(...labs.map(({ lab, title }) => new Option(`${lab.toUpperCase()}: ${title}`, lab)));
    const { lab, test, seeds = "quick" } = stored.load();
    if (!this.set(lab, test, seeds)) this.set(labs[0].lab, "", "quick");
    this.lab.addEventListener("change", () => this.set(this.lab.value, "", "quick"));
    this.test.addEventListener("change", () => {
      // A single seed is meant for replaying one failure, so go back to the usual seeds when the user picks another
      // test.
      if (/^(\d+)(\.\.\1$|\+)/.test(this.seeds.value)) this.seeds.value = "quick";
    });
    this.seeds.addEventListener("input", () => this.seeds.setCustomValidity(""));
    find("choice").addEventListener("change", () =>
      stored.store({ lab: this.lab.value, test: this.test.value, seeds: this.seeds.value }),
    );
  }

  /** Returns the selection. If the seeds are invalid, it shows an error in the form and returns undefined. */
  read(): Omit<TestRequest, "files" | "columns"> | undefined {
    this.selectToken(this.seeds.value.trim());
    const seeds = parseSeedsField(this.seeds.value.trim());
    this.seeds.setCustomValidity(seeds === undefined ? `Enter a failure's token, ${SEED_FORMS}.` : "");
    this.seeds.reportValidity();
    return seeds && { lab: this.lab.value, test: this.test.value, ...seeds };
  }

  /**
   * Selects the run that a token names, such as `2a/initial-election/7`. Returns false if the page doesn't have that
   * test.
   */
  selectToken(token: string): boolean {
    const [, lab, test, seed = ""] = /^([^/]+)\/([^/]+)\/(.+)$/.exec(token) ?? [];
    // The Seeds field takes a seed with edits (`7+x0.3`) as it is, and a plain seed as a range (`7..7`).
    return this.set(lab, test, seed.includes("+") ? seed : `${seed}..${seed}`);
  }

  /** Fills the form. Returns false, and changes nothing, if there is no such lab part or test. */
  private set(lab: string | undefined, test: string | undefined, seeds: string): boolean {
    const part = this.labs.find((each) => each.lab === lab);
    if (part === undefined) return false;
    // A run that the user drove by hand has a test name that gives its number of servers. That test is listed only
    // while it is selected.
    const isByHand = part.hand.sizes.includes(parseByHandSize(test ?? "") ?? 0);
    const tests = [{ name: "", title: "all tests" }, ...part.tests];
    if (isByHand) tests.push({ name: test!, title: "driven by hand" });
    if (tests.every(({ name }) => name !== test)) return false;
    this.test.replaceChildren(
      ...tests.map(({ name, title }) => new Option(name === "" ? title : `${name}: ${title}`, name)),
    );
    this.lab.value = part.lab;
    this.test.value = test!;
    this.seeds.value = seeds;
    if (part === this.part) return true;
    this.part = part;
    find("readme").innerHTML = part.readme;
    this.onLabChange(part);
    return true;
  }
}
