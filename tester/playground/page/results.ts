/** The results below the editor: type errors, a summary, and the list of tests. Each test opens to show its report. */
import { element, find } from "../../report/element";
import type { ListedTest, TestRow } from "../messages";
import { ReportView } from "./report-view";

const LABELS: Readonly<Record<TestRow["verdict"], string>> = {
  pass: "✓ Passed",
  fail: "✕ FAILED",
  "not-started": "○ Not started",
  unknown: "? Unknown",
  "not-run": "– Not run",
};

export class ResultsPane {
  readonly errors: ReportView;
  /** Compile errors, warnings and the tester's own errors. */
  readonly notes: ReportView;
  private readonly rows = new Map<string, { title: string; item: HTMLElement }>();

  constructor(private readonly follow: (link: string) => void) {
    this.errors = new ReportView(find("errors"), follow);
    this.notes = new ReportView(find("notes"), follow);
  }

  clear(): void {
    this.errors.clear();
    this.notes.clear();
    this.list([]);
    find("summary").textContent = "";
  }

  list(tests: readonly ListedTest[]): void {
    this.rows.clear();
    for (const { name, title } of tests)
      this.rows.set(name, { title, item: element("li", "", element("div", "row", ...cells("Waiting", title, ""))) });
    find("tests").replaceChildren(...[...this.rows.values()].map(({ item }) => item));
  }

  show({ name, verdict, title, note, report }: TestRow): void {
    const { title: listed, item } = this.rows.get(name)!;
    const content = cells(LABELS[verdict], title ?? listed, note);
    item.dataset["verdict"] = verdict;
    if (report === "") return item.replaceChildren(element("div", "row", ...content));
    const text = element("pre");
    new ReportView(text, this.follow).add(report.replace(/^\n+/, ""));
    item.replaceChildren(element("details", "", element("summary", "row", ...content), text));
  }

  open(name: string): void {
    const { item } = this.rows.get(name)!;
    item.querySelector("details")?.setAttribute("open", "");
    find("scroller").scrollTop = item.offsetTop;
  }

  /** Shows the summary, and marks the tests that have no result. */
  end(summary: string): void {
    find("summary").textContent = summary;
    for (const [name, { item }] of this.rows)
      if (item.dataset["verdict"] === undefined) this.show({ name, verdict: "not-run", note: "", report: "" });
  }
}

function cells(label: string, title: string, note: string): HTMLElement[] {
  return [
    element("span", "label", label),
    element("span", "", `${title} `, element("span", "faint", note && `(${note})`)),
  ];
}
