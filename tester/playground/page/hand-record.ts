/** The text around the picture of a hand-driven run: the verdict, the moves, the token and the link. */
import { shownLines } from "../../base/text/shown";
import { secondsOf, type NodeId } from "../../engine/trace/event";
import { element, find } from "../../report/element";
import type { RunOutcome } from "../../run/outcome";
import type { Drive } from "../hand/drive";
import { wordsOf } from "../hand/move-words";
import { fragmentOf } from "../link";
import type { Files } from "./zip";

export class HandRecord {
  private items: { atUs: number; item: HTMLElement }[] = [];

  /** @param goTo is called with the time of a move that the user clicks */
  constructor(private readonly goTo: (atUs: number) => void) {}

  /** Shows a message in place of the verdict. */
  say(text: string, verdict = ""): void {
    find("verdict").textContent = shownLines(text);
    find("cluster").dataset["verdict"] = verdict;
  }

  show(drive: Drive, outcome: RunOutcome, files: Files, name: (node: NodeId) => string): void {
    const { token, traceHash, verdict } = outcome;
    this.say(verdictOf(outcome), verdict);
    find("token").textContent = token;
    find("hash").textContent = traceHash;
    find<HTMLAnchorElement>("hand-link").href = fragmentOf({ token, files });
    find("saved").replaceChildren();
    this.items = drive.timed.map(({ atUs, move }) => {
      const button = element("button", "", shownLines(`${secondsOf(atUs)}  ${wordsOf(move, name)}`));
      button.addEventListener("click", () => this.goTo(atUs));
      const item = element("li");
      item.append(button);
      return { atUs, item };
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
      `. Your code ${ending} it now. `,
      "Its token is ",
      code(token),
      ", and its trace has the hash ",
      code(traceHash),
      ".",
    );
  }
}

function verdictOf({ violation, reason, stats }: RunOutcome): string {
  if (violation === undefined) return reason ?? `No law breaks up to ${secondsOf(stats.virtualUs)}.`;
  if (violation.todo !== undefined) return `You still have to write ${violation.todo.what}.`;
  return `At ${secondsOf(violation.atUs)}, your servers break the law "${violation.title}".`;
}
