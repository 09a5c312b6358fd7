/**
 * The entry point of the playground, a web page on which a student edits a submission, runs its tests, drives its
 * servers by hand, and views timelines. Nothing leaves the browser.
 */
import { formatProblem, type Problem } from "../../submission/compiler/problem";
import { find, onClick } from "../../report/element";
import type { Kit } from "../kit";
import type { EditedSubmission } from "../language/language";
import { parseFragment, type LinkedRun } from "../link";
import type { TestRequest, Assets, FromSuite, SuiteSummary } from "../messages";
import { TestChoice } from "./choice";
import { HandPane } from "./hand-pane";
import type { AskLanguage } from "./language-help";
import type { LanguageWorker } from "./language-worker";
import { openStorage } from "./open-storage";
import { ResultsPane } from "./results";
import { RunHistory } from "./run-history";
import { SidePane } from "./side-pane";
import { loadAssets, loadKit, loadLanguage, loadWasm } from "./site-files";
import { PageStorage } from "./storage";
import { SuiteWorker } from "./suite-worker";
import { Workspace } from "./workspace";
import { isSameCode } from "./zip";

class Playground {
  /** Undefined until all assets are loaded. */
  private suite: SuiteWorker | undefined;
  private request: TestRequest | undefined;
  /** The token of the run whose timeline is shown. A token is the text that replays a run. */
  private token: string | undefined;
  private readonly workspace: Workspace;
  private readonly choice: TestChoice;
  private readonly hand: HandPane;
  private readonly results = new ResultsPane({
    follow: (link) => this.follow(link),
    select: ({ name }) => this.suite!.askForPage(name),
  });
  private readonly side = new SidePane(
    (place) => this.openPlace(place),
    () => this.hand.pause(),
  );
  private readonly runButton = find<HTMLButtonElement>("run");
  private readonly stopButton = find<HTMLButtonElement>("stop");

  /**
   * @param linked the code and token in the page's URL, if any
   * @param language resolves when TypeScript has loaded
   */
  constructor(
    kit: Kit,
    storage: PageStorage,
    private readonly linked: LinkedRun | undefined,
    private readonly language: Promise<LanguageWorker>,
  ) {
    const ask: AskLanguage = async (method, ...args) =>
      (await language).ask(this.toSubmission(this.workspace.code), method, ...args);
    this.workspace = new Workspace(kit, storage, linked?.files, ask, () => this.codeChanged());
    this.hand = new HandPane(kit.scenes, new RunHistory(storage), {
      files: () => this.workspace.code,
      run: (request) => this.suite!.drive(request),
      explain: (token) => this.replay(token),
      openPlace: (place) => this.openPlace(place),
    });
    this.choice = new TestChoice(kit.labs, storage.group("choice"), (lab) => {
      this.discardResults();
      this.workspace.setLab(lab);
      this.hand.setLab(lab);
    });
    find("choice").addEventListener("submit", (event) => {
      event.preventDefault();
      const typed = find<HTMLInputElement>("seeds").value.trim();
      if (!this.drive(typed)) this.runTests();
    });
    addEventListener("keydown", (event) => this.handleKey(event), { capture: true });
    onClick("stop", () => {
      this.suite?.stop();
      this.results.disableLinks();
      this.results.end();
      this.setRunning(false, "Stopped.");
    });
  }

  start(assets: Assets): void {
    this.suite = new SuiteWorker(assets, (message) => this.handleMessage(message));
    this.setRunning(false, "Ready");
    document.body.dataset["ready"] = "true";
    find<HTMLButtonElement>("drive").disabled = false;
    if (this.linked === undefined) this.hand.resume();
    else if (!this.drive(this.linked.token)) this.replay(this.linked.token);
  }

  /** Opens a hand-driven run in the Cluster tab, where the user can continue it. Returns false for any other token. */
  private drive(token: string): boolean {
    if (!this.choice.selectToken(token) || !this.hand.open(token)) return false;
    this.side.show("Cluster");
    return true;
  }

  private toSubmission(files: TestRequest["files"]): EditedSubmission {
    return { files, protocol: this.workspace.lab.protocol };
  }

  /** Ctrl+Enter runs the tests. The editor must not receive the key, or it would insert a line. */
  private handleKey(event: KeyboardEvent): void {
    if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    event.stopPropagation();
    this.runButton.click();
  }

  private replay(token: string): void {
    this.stopButton.click();
    if (this.choice.selectToken(token)) this.runTests();
    else showStatus(`The playground doesn't have the test for ${token}. Replay it on the command line.`);
  }

  private runTests(): void {
    const chosen = this.choice.read();
    if (chosen === undefined) return;
    this.discardResults();
    find("results").hidden = false;
    this.setRunning(true, "Compiling");
    this.request = { files: this.workspace.code, columns: this.results.notes.columns, ...chosen };
    this.suite?.test(this.request);
  }

  /** Stops the tests, and removes their results, their page and their mark. */
  private discardResults(): void {
    if (this.request === undefined) return;
    this.stopButton.click();
    this.request = undefined;
    this.results.clear();
    this.side.clear();
    this.workspace.mark(undefined);
    find("outdated").hidden = true;
    find("results").hidden = true;
    showStatus("Ready");
  }

  /** Leaves the results on the screen while the user edits the code, but marks them as outdated. */
  private codeChanged(): void {
    this.hand.codeChanged();
    find("outdated").hidden = this.request === undefined || isSameCode(this.request.files, this.workspace.code);
  }

  private handleMessage(message: FromSuite): void {
    if (message.kind === "text") return this.results.notes.add(message.text);
    if (message.kind === "warnings") return this.results.warnings.add(`${message.text}\n`);
    if (message.kind === "tests") return this.results.expect(message.tests);
    if (message.kind === "result") return this.results.show(message.row);
    if (message.kind === "first") return this.results.putFirst(message.name);
    if (message.kind === "progress") return showStatus(`${message.done} of ${message.total} runs done`);
    if (message.kind === "page") return this.showPage(message);
    const { ran } = message;
    const state = ran?.status ?? "No tests ran.";
    this.results.end();
    this.setRunning(false, state);
    // On a narrow screen the results are below the cluster and the code, so they may be out of view.
    find("results").scrollIntoView({ block: "nearest" });
    // The kit's own tests compare these runs' trace hashes with the hashes that the command line produces.
    find("report").dataset["runs"] = JSON.stringify(ran?.runs ?? []);
    if (ran !== undefined) void this.showSummary(this.request!, ran);
  }

  /**
   * Shows a test's page, and marks its line in the editor. After an edit, the page's line numbers are outdated, so no
   * new mark is set. The old mark has moved with its line, and stays if it belongs to the same run.
   */
  private showPage({ name, token, page, site }: Extract<FromSuite, { kind: "page" }>): void {
    if (this.request === undefined) return;
    const { files } = this.request;
    this.results.mark(name);
    this.side.draw(page, { token, files });
    if (isSameCode(files, this.workspace.code)) this.workspace.mark(site);
    else if (token !== this.token) this.workspace.mark(undefined);
    this.token = token;
  }

  /** Tests run without waiting for the type check. As in the grader, there are no points unless it passes. */
  private async showSummary(request: TestRequest, { role, status, summary }: SuiteSummary): Promise<void> {
    this.results.summarize(`${status}. Checking the types…`);
    const checked = await this.language
      .then((language) => language.ask(this.toSubmission(request.files), "check", role))
      .catch((error: Error) => error);
    if (request !== this.request) return;
    if (checked instanceof Error) {
      this.results.errors.add(`The types weren't checked: ${checked.message}. Reload the page, and run again.`);
      this.results.summarize(`${status}. There are no points without a type check.`);
      return showStatus("Types not checked");
    }
    const { errors, warnings } = checked;
    const lineOf = (each: Problem): string => formatProblem({ ...each, file: each.file && `starter/${each.file}` });
    for (const each of warnings) this.results.warnings.add(`${lineOf(each)}\n`);
    if (errors.length === 0) return this.results.summarize(summary);
    this.results.errors.add(
      ["The grader awards no points until you fix these type errors:", ...errors.map(lineOf)].join("\n"),
    );
    this.results.summarize(`${status}, but the code has type errors.`);
    showStatus("Type errors");
  }

  private setRunning(isRunning: boolean, state: string): void {
    const [on, off] = isRunning ? [this.stopButton, this.runButton] : [this.runButton, this.stopButton];
    on.disabled = false;
    if (document.activeElement === off) on.focus();
    off.disabled = true;
    showStatus(state);
  }

  /** Follows a link in a report: a source location or a token. */
  private follow(link: string): void {
    if (link.startsWith("starter/")) this.openPlace(link.slice("starter/".length));
    else this.replay(link);
  }

  /** @param place a source location such as `raft.ts:69:5` */
  private openPlace(place: string): void {
    const [name, line] = place.split(":");
    this.workspace.open(name, Number(line) || 1);
  }
}

function showStatus(text: string): void {
  find("state").textContent = text;
}

async function begin(): Promise<void> {
  if (location.protocol === "file:")
    return showStatus("The playground needs a web server, and can't run from a file. Open it at its http:// address.");
  // Opening another playground link in this tab changes only the URL's fragment, so the browser wouldn't reload the
  // page.
  addEventListener("hashchange", () => location.reload());
  const linked = parseFragment(location.hash);
  if (linked === undefined && location.hash.startsWith("#run="))
    return showStatus("This link is incomplete. Copy all of it, and open it again.");
  // Start with the largest download.
  const esbuild = loadWasm("esbuild.wasm");
  const kit = await loadKit();
  const assets = loadAssets(kit, esbuild);
  const language = loadLanguage(assets);
  // A run reports it if TypeScript hasn't loaded.
  language.catch(() => undefined);
  // A page that was opened from a link stores nothing, because its code and its run are somebody else's.
  const storage = linked === undefined ? await openStorage() : new PageStorage();
  const playground = new Playground(kit, storage, linked, language);
  playground.start(await assets);
}

begin().catch((error: unknown) => {
  showStatus(`The playground can't start: ${String(error)}`);
});
