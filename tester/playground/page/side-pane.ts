/** What stands beside the code: the handout, or the timeline of a run. */
import { find } from "../../report/timeline/page/element";
import { fragmentOf, type Linked } from "../link";
import { Tabs } from "./tabs";

export class SidePane {
  private readonly tabs = new Tabs(find("views"), (name) => this.show(name));
  private frame: HTMLIFrameElement | undefined;

  /** @param follow is told where an event that was clicked has printed or thrown: `raft.ts:69:5` */
  constructor(follow: (place: string) => void) {
    addEventListener("message", ({ source, data }) => {
      if (source === this.frame?.contentWindow) follow(String(data));
    });
    find("enlarge").hidden = !document.fullscreenEnabled;
    find("enlarge").addEventListener("click", () => void this.frame?.requestFullscreen());
    this.clear();
  }

  show(name: string): void {
    this.tabs.show(this.frame === undefined ? ["Handout"] : ["Handout", "Timeline"], name);
    // Not `hidden`: Chromium shows nothing in a frame that was hidden before.
    find("side").dataset["shows"] = name;
  }

  /** Shows the page of a run. */
  draw(page: string, run: Linked): void {
    this.frame = document.createElement("iframe");
    this.frame.title = "Timeline of the run";
    this.frame.sandbox.add("allow-scripts");
    this.frame.srcdoc = page;
    find("timeline").replaceChildren(this.frame);
    find<HTMLAnchorElement>("link").href = fragmentOf(run);
    this.show("Timeline");
  }

  clear(): void {
    this.frame?.remove();
    this.frame = undefined;
    this.show("Handout");
  }
}
