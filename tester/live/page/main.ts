/** The live cluster's page. It displays the streamed updates, and sends the commands of its buttons. */
import { button, element, find } from "../../report/element";
import { shownLines } from "../../base/text/shown";
import { pictureOf } from "../../explain/pictures";
import type { ServerAppearance } from "../../report/cluster-view/server-appearance";
import type { ClusterStatus } from "../cluster-status";
import { fillClientForm } from "./client-form";
import { LiveView } from "./cluster";
import { Strip } from "./strip";

const MESSAGES_MAX = 200;
const UNREACHABLE_MESSAGE = "The cluster has stopped or is unreachable.";
const secret = new URLSearchParams(location.search).get("secret") ?? "";

function addMessage(text: string): void {
  const list = find("news");
  list.prepend(element("li", "", text));
  while (list.childElementCount > MESSAGES_MAX) list.lastElementChild!.remove();
}

async function sendCommand(...args: string[]): Promise<void> {
  const path = ["control", ...args].map(encodeURIComponent).join("/");
  const response = await fetch(`/${path}`, { method: "POST", headers: { "x-secret": secret } }).catch(() => undefined);
  addMessage((await response?.text()) ?? UNREACHABLE_MESSAGE);
}

function commandButton(text: string, args: () => string[]): HTMLButtonElement {
  return button(text, () => void sendCommand(...args()));
}

type ServerStatus = ClusterStatus["servers"][number];

/** One server's row: its role, a strip of its last minute, and its buttons. */
class ServerLane {
  private readonly lane = element("section", "lane");
  private readonly role = element("span", "role");
  private readonly process = element("small", "process");
  readonly strip = new Strip();
  private readonly killButton: HTMLElement;
  private readonly pauseButton: HTMLButtonElement;

  constructor(private status: ServerStatus) {
    const { name } = status;
    this.killButton = commandButton("", () => [this.status.isUp ? "kill" : "restart", name]);
    this.pauseButton = commandButton("", () => [this.status.isPaused ? "resume" : "pause", name]);
    const cut = commandButton("Cut off", () => ["cut", name]);
    const buttons = element("span", "buttons", this.killButton, this.pauseButton, cut);
    this.lane.append(element("h3", "", name), this.role, this.process, this.strip.element, buttons);
    find("lanes").append(this.lane);
  }

  /**
   * Shows the server's role at the moment that the cluster's picture shows, which may be an earlier time. The buttons
   * act on the server as it is now.
   */
  describe({ isUp, isPaused, reach, role, title, term, note }: ServerAppearance, termWord: string): void {
    const trouble = isPaused || reach === "cut off" ? `, ${note}` : "";
    const text = isUp && term !== undefined ? `${title}, ${termWord} ${term}${trouble}` : title;
    if (this.role.textContent !== text) this.role.textContent = text;
    this.role.classList.toggle("leader", isUp && role === "leader");
  }

  show(server: ServerStatus, atUs: number): void {
    this.status = server;
    this.process.textContent = server.isUp ? `process ${server.pid ?? ""}` : "";
    this.killButton.textContent = server.isUp ? "Kill" : "Restart";
    this.pauseButton.textContent = server.isPaused ? "Resume" : "Pause";
    this.pauseButton.disabled = !server.isUp;
    this.strip.draw(atUs);
  }
}

const lanes: ServerLane[] = [];
let previousStatus: ClusterStatus | undefined;
let view: LiveView | undefined;

function showProgress(progress: ClusterStatus["progress"]): void {
  Object.assign(find("progress"), { hidden: progress === undefined, textContent: progress?.text ?? "" });
  find("progress").classList.toggle("broken", progress?.isOverdue === true);
}

function show(status: ClusterStatus): void {
  const { atUs, requests, servers, laws, progress, moments, cut, notices } = status;
  if (view === undefined) fillClientForm(find("client"), status.role);
  const termWord = pictureOf(status.protocol).numbers?.term ?? "term";
  view ??= new LiveView(
    find("cluster"),
    status,
    (...args) => void sendCommand(...args),
    (moment) => lanes.forEach((lane, id) => lane.describe(moment.servers[id], termWord)),
  );
  view.setEnlarged(document.body.classList.contains("enlarged"));
  view.show(status);
  for (const server of servers) lanes[server.id] ??= new ServerLane(server);
  for (const moment of moments) lanes.forEach(({ strip }, i) => strip.add(moment.atUs, moment.conditions[i]));
  for (const server of servers) lanes[server.id].show(server, atUs);
  const seconds = (atUs - (previousStatus?.atUs ?? 0)) / 1_000_000;
  const rpcsPerSecond = Math.round((requests - (previousStatus?.requests ?? 0)) / seconds);
  find("pace").textContent =
    `${(atUs / 1_000_000).toFixed(0)} s, ${rpcsPerSecond} RPCs per second, including heartbeats`;
  find("cut").textContent = cut.length === 0 ? "All links are open." : `Cut: ${cut.join(", ")}`;
  find("laws").textContent = shownLines(laws.text);
  find("laws").classList.toggle("broken", laws.isBroken);
  showProgress(progress);
  for (const text of notices) addMessage(text);
  previousStatus = status;
}

find("network").append(
  commandButton("Heal all links", () => ["heal"]),
  commandButton("Drop 10% of messages", () => ["loss", "10"]),
  commandButton("Drop no messages", () => ["loss", "0"]),
);
const sizeButton = button("Larger", () => {
  sizeButton.textContent = document.body.classList.toggle("enlarged") ? "Smaller" : "Larger";
});
const timelineLink = element("a", "", "Open the timeline so far");
timelineLink.href = `/run?secret=${encodeURIComponent(secret)}`;
timelineLink.target = "_blank";
find("tools").append(sizeButton, timelineLink);
const source = new EventSource(`/sight?secret=${encodeURIComponent(secret)}`);
source.addEventListener("message", ({ data }) => show(JSON.parse(data as string) as ClusterStatus));
source.addEventListener("error", () => (find("pace").textContent = UNREACHABLE_MESSAGE));
