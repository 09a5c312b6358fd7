/** The results below the editor: type errors, warnings, a summary, and the tests in groups with the same result. */
import { counted } from "../../base/text/counted";
import { shownLines } from "../../base/text/shown";
import { button, element, find } from "../../report/element";
import type { ListedTest, TestRow } from "../messages";
import { ReportView } from "./report-view";

/** The groups appear in this order. */
const LABELS: Readonly<Record<TestRow["verdict"], string>> = {
  fail: "✕ Failed",
  "not-started": "○ Not started",
  unknown: "? Unknown",
  pass: "✓ Passed",
  "not-run": "– Not run",
};

const rankOf = (verdict: string | undefined): number => Object.keys(LABELS).indexOf(verdict!);

/** The tests that have the same verdict and cause. The group's heading and report come from one representative test. */
class Group {
  readonly item = element("li");
  private readonly heading = element("span");
  private readonly report = element("pre");
  private readonly count = element("summary");
  private readonly tests = element("ul");
  private readonly details = element("details", "", this.count, this.tests);
  private extraRuns = 0;

  constructor(
    first: TestRow,
    private readonly actions: ResultActions,
  ) {
    const { verdict } = first;
    const label = element("b", "label", LABELS[verdict]);
    label.addEventListener("click", () => this.heading.querySelector("button")?.click());
    this.item.dataset["verdict"] = verdict;
    this.item.append(label, element("div", "", this.heading, this.details), this.report);
    this.setRepresentative(first);
  }

  /** @param isExtraRun true if the test itself has passed, and this row is for an extra run of it with more faults */
  add(row: TestRow, isExtraRun: boolean): void {
    this.extraRuns += Number(isExtraRun);
    this.tests.append(element("li", "", this.link(row, row.title), " ", element("small", "", row.note)));
    const { childElementCount: count } = this.tests;
    const counts = [
      ...(count > this.extraRuns ? [counted(count - this.extraRuns, "test")] : []),
      ...(this.extraRuns > 0 ? [counted(this.extraRuns, "extra run")] : []),
    ];
    this.count.textContent = count === 1 ? `${row.title} ${row.note}` : counts.join(" and ");
  }

  setRepresentative(row: TestRow): void {
    this.heading.replaceChildren();
    if (row.hasPage) this.heading.append(this.link(row, row.cause));
    else new ReportView(this.heading, this.actions.follow).add(shownLines(row.cause));
    const report = new ReportView(this.report, this.actions.follow);
    report.clear();
    report.add(row.report.replace(/^\n+/, ""));
  }

  private link(row: TestRow, text: string): Node | string {
    return row.hasPage && text !== ""
      ? button(text, () => this.actions.select(row), "link")
      : element("span", "", text);
  }
}

interface ResultActions {
  /** Called with the source location or the token that the user clicks in a report. */
  follow: (link: string) => void;
  /** Called with the test whose page the user wants to see. */
  select: (row: TestRow) => void;
}

export class ResultsPane {
  readonly errors: ReportView;
  readonly warnings: ReportView;
  /** Compile errors and the tester's own errors. */
  readonly notes: ReportView;
  private waiting: readonly ListedTest[] = [];
  private readonly groups = new Map<string, Group>();
  private readonly rows = new Map<string, { row: TestRow; group: Group }>();

  constructor(private readonly actions: ResultActions) {
    [this.errors, this.warnings, this.notes] = ["errors", "warnings", "notes"].map(
      (id) => new ReportView(find(id), actions.follow),
    );
  }

  clear(): void {
    for (const each of [this.errors, this.warnings, this.notes, this.groups, this.rows]) each.clear();
    this.waiting = [];
    for (const id of ["tests", "summary", "remarks"]) find(id).replaceChildren();
  }

  expect(tests: readonly ListedTest[]): void {
    this.waiting = tests;
  }

  show(row: TestRow): void {
    const key = `${row.verdict} ${row.cause}`;
    const group = this.groups.get(key) ?? this.addGroup(key, row);
    group.add(row, this.rows.has(row.name));
    this.rows.set(row.name, { row, group });
  }

  /** Moves a test's group to the top, and makes that test its representative. */
  putFirst(name: string): void {
    const { row, group } = this.rows.get(name)!;
    group.setRepresentative(row);
    find("tests").prepend(group.item);
  }

  /** Marks the group of the test whose page is shown. */
  mark(name: string): void {
    for (const group of this.groups.values()) group.item.ariaCurrent = String(group === this.rows.get(name)?.group);
  }

  /** Call this after stopping the worker, because the links refer to runs that only the worker had. */
  disableLinks(): void {
    for (const link of find("tests").querySelectorAll<HTMLButtonElement>("button.link")) link.disabled = true;
  }

  /** Shows the summary's first line above the list, and its other lines within it. */
  summarize(summary: string): void {
    const [first, ...others] = summary.split("\n");
    find("summary").textContent = first;
    find("remarks").textContent = others.join("\n");
  }

  /** Lists the tests that have no result. */
  end(): void {
    for (const test of this.waiting.filter(({ name }) => !this.rows.has(name)))
      this.show({ ...test, verdict: "not-run", cause: "", note: "", report: "" });
  }

  private addGroup(key: string, row: TestRow): Group {
    const group = new Group(row, this.actions);
    const items = [...find("tests").children] as HTMLElement[];
    const last = items.findLast(({ dataset }) => rankOf(dataset["verdict"]) <= rankOf(row.verdict));
    if (last === undefined) find("tests").prepend(group.item);
    else last.after(group.item);
    this.groups.set(key, group);
    return group;
  }
}
