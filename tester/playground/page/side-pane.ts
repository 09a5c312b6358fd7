/** The pane beside the code. It shows the cluster, the README or a run's timeline. */
import { element, find, onClick } from "../../report/element";
import { encodeFragment, type LinkedRun } from "../link";
import { Tabs } from "./tabs";

export class SidePane {
  private readonly tabs = new Tabs(find("views"), (name) => this.show(name));
  private iframe: HTMLIFrameElement | undefined;

  private currentTab = "Cluster";

  /**
   * @param onPlaceClick is called with the source location of a clicked log line or error: `raft.ts:69:5`
   * @param onClusterHidden is called when another tab covers the cluster
   */
  constructor(
    onPlaceClick: (place: string) => void,
    private readonly onClusterHidden: () => void,
  ) {
    addEventListener("message", ({ source, data }) => {
      if (source === this.iframe?.contentWindow) onPlaceClick(String(data));
    });
    find("enlarge").hidden = !document.fullscreenEnabled;
    onClick("enlarge", () => void this.iframe?.requestFullscreen());
    this.clear();
  }

  show(name: string): void {
    this.currentTab = name;
    this.tabs.show(["Cluster", "README", ...(this.iframe === undefined ? [] : ["Timeline"])], name);
    if (name !== "Cluster") this.onClusterHidden();
    // Don't use `hidden`: Chromium leaves an iframe blank after it has been hidden.
    find("side").dataset["shows"] = name;
  }

  draw(page: string, run: LinkedRun): void {
    this.iframe = element("iframe");
    this.iframe.title = "Timeline of the run";
    this.iframe.sandbox.add("allow-scripts");
    this.iframe.srcdoc = page;
    find("timeline").replaceChildren(this.iframe);
    Object.assign(find("link"), { href: encodeFragment(run), textContent: `Link with your code: ${run.token}` });
    this.show("Timeline");
  }

  clear(): void {
    this.iframe?.remove();
    this.iframe = undefined;
    this.show(this.currentTab === "Timeline" ? "README" : this.currentTab);
  }
}
