/** The playground: edit a submission, test it, and see the timeline of a failure. Nothing leaves the browser. */
import { find } from "../../report/timeline/page/element";
import type { Kit } from "../kit";
import { linkedIn, type Linked } from "../link";
import type { Assets, FromSuite, RunHash } from "../messages";
import { Editor } from "./editor";
import { download, keep, keptFiles } from "./kept-work";
import type { Ask } from "./language-help";
import { ReportView } from "./report-view";
import type { LanguageWorker } from "./language-worker";
import { loadAssets, loadEsbuild, loadKit, loadLanguage } from "./site-files";
import { SuiteWorker } from "./suite-worker";

class Playground {
  private files: Record<string, string>;
  private pages: Readonly<Record<string, string>> = {};
  /** `undefined` until all is loaded. */
  private suite: SuiteWorker | undefined;
  private readonly editor: Editor;
  private readonly report: ReportView;
  private readonly lab = find<HTMLSelectElement>("lab");
  private readonly test = find<HTMLSelectElement>("test");
  private readonly example = find<HTMLSelectElement>("example");
  private readonly run = find<HTMLButtonElement>("run");
  private readonly stop = find<HTMLButtonElement>("stop");

  /** `linked` is what the address brought along, and `language` comes when it comes. */
  constructor(
    private readonly kit: Kit,
    private readonly linked: Linked | undefined,
    language: Promise<LanguageWorker>,
  ) {
    this.files = linked === undefined ? keptFiles(kit.starter) : { ...linked.files };
    find("linked").hidden = linked === undefined;
    const ask: Ask = async (method, ...given) => (await language).ask(this.files, method, ...given);
    this.editor = new Editor(find("editor"), ask, (name, text) => this.changed(name, text));
    this.report = new ReportView(find("report"), (link) => this.follow(link));
    this.lab.replaceChildren(...kit.labs.map(({ lab, title }) => new Option(`${lab.toUpperCase()}: ${title}`, lab)));
    this.example.append(...Object.keys(kit.examples).map((name) => new Option(name)));
    find("examples").hidden = this.example.length === 1 || linked !== undefined;
    this.listTests();
    this.read(linked === undefined);
    if (linked !== undefined) this.choose(linked.token);
    this.openFile(Object.keys(this.files)[0]);
    this.listen();
  }

  /** From now on, tests can be run. */
  start(assets: Assets): void {
    this.suite = new SuiteWorker(assets, (message) => this.hear(message));
    this.run.disabled = false;
    this.say("Ready");
    document.body.dataset["ready"] = "true";
    if (this.linked !== undefined) this.begin();
  }

  private hear(message: FromSuite): void {
    if (message.kind === "text") return this.report.add(message.text);
    if (message.kind === "progress") return this.say(`${message.done} of ${message.total} runs`);
    if (message.kind === "end") return this.ended(message.runs);
    this.pages = message.pages;
    const [first] = Object.keys(message.pages);
    if (first !== undefined) this.follow(first);
  }

  private listen(): void {
    this.lab.addEventListener("change", () => this.listTests());
    find("read").addEventListener("click", () => this.read(find("handout").hidden === true));
    find("choice").addEventListener("submit", (event) => {
      event.preventDefault();
      this.begin();
    });
    this.stop.addEventListener("click", () => {
      this.suite?.stop();
      this.ended([]);
      this.say("Stopped.");
    });
    find("download").addEventListener("click", () => download(this.files));
    find("restart").addEventListener("click", () => this.startOver());
    this.example.addEventListener("change", () =>
      this.load(this.kit.examples[this.example.value] ?? keptFiles(this.kit.starter)),
    );
    // The timeline says where the event that was clicked has printed or thrown.
    addEventListener("message", ({ source, data }) => {
      if (source === find("timeline").querySelector("iframe")?.contentWindow) this.follow(`starter/${String(data)}`);
    });
  }

  /** Chooses the run of a token: `2a/initial-election/7`, or with edits of its schedule behind the seed. */
  private choose(token: string): void {
    const [, lab, test, seed] = /^([^/]+)\/([^/]+)\/(.+)$/.exec(token) ?? [];
    if (test === undefined || seed === undefined || this.kit.labs.every((each) => each.lab !== lab)) return;
    this.lab.value = lab;
    this.listTests();
    this.test.value = test;
    find<HTMLInputElement>("seeds").value = seed.includes("+") ? seed : `${seed}..${seed}`;
  }

  private begin(): void {
    const { value: name } = this.test;
    this.read(false);
    this.report.clear();
    this.showTimeline(undefined);
    this.setRunning(true);
    this.say("Compiling");
    const what = name === "" ? this.lab.value : `${this.lab.value}/${name}`;
    this.suite?.test({ files: this.files, what, seeds: find<HTMLInputElement>("seeds").value });
  }

  private ended(runs: readonly RunHash[]): void {
    this.setRunning(false);
    this.say("Done");
    // For whoever compares them with those of the command line.
    find("report").dataset["runs"] = JSON.stringify(runs);
  }

  private setRunning(isRunning: boolean): void {
    this.run.disabled = isRunning;
    this.stop.disabled = !isRunning;
  }

  private say(text: string): void {
    find("state").textContent = text;
  }

  private listTests(): void {
    const { tests, handout } = this.kit.labs.find(({ lab }) => lab === this.lab.value)!;
    find("handout").innerHTML = handout;
    this.test.replaceChildren(new Option("all tests", ""), ...tests.map(({ name, title }) => new Option(title, name)));
  }

  /** Shows the handout in the place of the results, or these again. */
  private read(isReading: boolean): void {
    find("read").setAttribute("aria-pressed", String(isReading));
    find("handout").hidden = !isReading;
    find("report").hidden = isReading;
    find("timeline").hidden = isReading;
  }

  private changed(name: string, text: string): void {
    this.files[name] = text;
    this.keep();
  }

  /** Somebody else's code never takes the place of one's own. */
  private keep(): void {
    if (this.linked !== undefined || this.example.value !== "" || keep(this.files)) return;
    this.say("This browser doesn't keep your work: download it.");
  }

  private startOver(): void {
    const example = this.kit.examples[this.example.value];
    if (example === undefined && !confirm("Replace your code with the starter?")) return;
    this.load(example ?? this.kit.starter);
    this.keep();
  }

  private load(files: Readonly<Record<string, string>>): void {
    this.files = { ...files };
    this.editor.forget();
    this.openFile(Object.keys(this.files)[0]);
  }

  private openFile(name: string, line?: number): void {
    const tabs = Object.keys(this.files).map((each) => {
      const tab = document.createElement("button");
      tab.textContent = each;
      tab.setAttribute("role", "tab");
      tab.setAttribute("aria-selected", String(each === name));
      tab.addEventListener("click", () => this.openFile(each));
      return tab;
    });
    find("files").replaceChildren(...tabs);
    this.editor.open(name, this.files[name], line);
  }

  /** Opens a place in the code, `starter/raft.ts:69:5`, or the timeline of a failure. */
  private follow(link: string): void {
    const [, name, line] = /^starter\/(.+?):(\d+)/.exec(link) ?? [];
    if (name === undefined) this.showTimeline(this.pages[link]);
    else if (name in this.files) this.openFile(name, Number(line));
  }

  private showTimeline(page: string | undefined): void {
    // A new frame each time: Chromium shows nothing in one that was hidden before.
    const frame = document.createElement("iframe");
    frame.title = "Timeline of the failure";
    frame.sandbox.add("allow-scripts");
    frame.srcdoc = page ?? "";
    find("timeline").replaceChildren(...(page === undefined ? [] : [frame]));
  }
}

async function begin(): Promise<void> {
  const esbuild = loadEsbuild();
  const kit = await loadKit();
  const linked = linkedIn(location.hash);
  if (linked === undefined && location.hash.startsWith("#run=")) throw new Error("the end of its address is missing");
  // Another link in the same tab changes nothing but the fragment.
  addEventListener("hashchange", () => location.reload());
  const assets = loadAssets(kit, esbuild);
  const playground = new Playground(kit, linked, loadLanguage(assets));
  playground.start(await assets);
}

begin().catch((error: unknown) => {
  find("state").textContent = `This page can't start: ${String(error)}`;
});
