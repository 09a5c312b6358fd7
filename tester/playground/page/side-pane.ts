/** The pane beside the code. It shows the cluster, the handout or a run's timeline. */
import { find } from "../../report/element";
import { fragmentOf, type Linked } from "../link";
import { Tabs } from "./tabs";

export class SidePane {
  private readonly tabs = new Tabs(find("views"), (name) => this.show(name));
  private frame: HTMLIFrameElement | undefined;

  private shown = "Cluster";

  /**
   * @param follow is called with the source location of a clicked log line or error: `raft.ts:69:5`
   * @param clusterHidden is called when another tab covers the cluster
   */
  constructor(
    follow: (place: string) => void,
    private readonly clusterHidden: () => void,
  ) {
    addEventListener("message", ({ source, data }) => {
      if (source === this.frame?.contentWindow) follow(String(data));
    });
    find("enlarge").hidden = !document.fullscreenEnabled;
    find("enlarge").addEventListener("click", () => void this.frame?.requestFullscreen());
    this.clear();
  }

  show(name: string): void {
    this.shown = name;
    this.tabs.show(["Cluster", "Handout", ...(this.frame === undefined ? [] : ["Timeline"])], name);
    if (name !== "Cluster") this.clusterHidden();
    // Don't use `hidden`: Chromium leaves an iframe blank after it has been hidden.
    find("side").dataset["shows"] = name;
  }

  /** Shows a run's timeline page. */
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
    this.show(this.shown === "Timeline" ? "Handout" : this.shown);
  }
}
