/**
 * The text around the playground's picture of a hand-driven run: the verdict, the list of moves, the token that replays
 * the run, and a shareable link.
 */
import { shownLines } from "../../base/text/shown";
import { formatSeconds, type NodeId } from "../../engine/trace/event";
import { button, element, find } from "../../report/element";
import type { RunOutcome } from "../../run/outcome";
import type { FileTexts } from "../file-texts";
import { gapsIn } from "../gaps";
import type { Drive } from "../hand/drive";
import { describeMove } from "../hand/move-words";
import { encodeFragment } from "../link";

export class HandRecord {
  private items: { atUs: number; item: HTMLElement }[] = [];
  /** The lab part whose `todo` calls are listed, if any. */
  private unwrittenLab: string | undefined;

  /**
   * @param goTo is called with the time of a move that the user clicks
   * @param openPlace is called with the source location of a `todo` that the user clicks
   */
  constructor(
    private readonly goTo: (atUs: number) => void,
    private readonly openPlace: (place: string) => void,
  ) {}

  say(text: string, verdict = ""): void {
    find("verdict").textContent = shownLines(text);
    find("cluster").dataset["verdict"] = verdict;
    find("gaps").replaceChildren();
    this.unwrittenLab = undefined;
  }

  /**
   * Tells the user that the servers reach a `todo` before any move can be made, and lists the lab part's `todo` calls.
   */
  showGaps({ lab, what }: { lab: string; what: string }, files: FileTexts): void {
    const gaps = gapsIn(files, lab);
    const missing = gaps.length === 0 ? `${what}.` : `the missing parts of Lab ${lab.toUpperCase()}:`;
    this.say(`To drive your own servers, first write ${missing}`, "not-started");
    this.unwrittenLab = lab;
    const links = gaps.map((gap) => button(gap.what, () => this.openPlace(`${gap.file}:${gap.line}`)));
    find("gaps").replaceChildren(...links.map((link) => element("li", "", link)));
  }

  /** Updates the list of `todo` calls after an edit, and removes any other message. */
  updateGaps(files: FileTexts): void {
    const lab = this.unwrittenLab ?? "";
    const [first] = gapsIn(files, lab);
    if (first === undefined) this.say("");
    else this.showGaps({ lab, what: first.what }, files);
  }

  showVerdict(outcome: RunOutcome): void {
    this.say(describeVerdict(outcome), outcome.verdict);
  }

  show(drive: Drive, outcome: RunOutcome, files: FileTexts, name: (node: NodeId) => string): void {
    const { token, traceHash } = outcome;
    this.showVerdict(outcome);
    find("token").textContent = token;
    find("hash").textContent = traceHash;
    find<HTMLAnchorElement>("hand-link").href = encodeFragment({ token, files });
    find("saved").replaceChildren();
    this.items = drive.timed.map(({ atUs, move }) => {
      const link = button(`${formatSeconds(atUs)}  ${describeMove(move, name)}`, () => this.goTo(atUs));
      return { atUs, item: element("li", "", link) };
    });
    find("moves").replaceChildren(...this.items.map(({ item }) => item));
  }

  /** Marks the moves that a new move at `nowUs` would replace. */
  markAfter(nowUs: number): void {
    for (const { atUs, item } of this.items) item.classList.toggle("later", atUs > nowUs);
    find("replaces").hidden = this.items.every(({ atUs }) => atUs <= nowUs);
  }

  /** @param path where the file belongs: `my-tests/2c/figure-8.ts` */
  showSaved(path: string, { token, traceHash, verdict }: RunOutcome): void {
    const code = (text: string): HTMLElement => element("code", "", text);
    const ending = verdict === "pass" ? "passes" : "doesn't pass";
    find("saved").replaceChildren(
      "Move the downloaded file to ",
      code(path),
      ", and run ",
      code("make test-mine"),
      `. Your current code ${ending} this test. `,
      "Its token is ",
      code(token),
      ", and its trace hash is ",
      code(traceHash),
      ".",
    );
  }
}

function describeVerdict({ violation, reason, stats }: RunOutcome): string {
  if (violation === undefined)
    return reason ?? `Your servers break no law in the first ${formatSeconds(stats.virtualUs)}.`;
  if (violation.todo !== undefined)
    return `You still have to write ${violation.todo.what}, so the run stops at ${formatSeconds(violation.atUs)}.`;
  return `At ${formatSeconds(violation.atUs)}, your servers break the law "${violation.title}".`;
}
