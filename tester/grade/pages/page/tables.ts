/** Sorts and filters the tables of the class report. */
import { plainSpellingsOf } from "../../../base/text/plain-spellings";
import { find } from "../../../report/element";

function valueOf(row: HTMLTableRowElement, column: number): string {
  const cell = row.cells[column];
  return cell.dataset.value ?? cell.textContent ?? "";
}

/** Makes the column headers sort a table: numbers descending, text ascending. A second click reverses the order. */
export function makeSortable(table: HTMLTableElement): void {
  const heads = [...table.tHead!.rows[0].cells];
  for (const [column, head] of heads.entries()) {
    head.querySelector("button")?.addEventListener("click", () => {
      const isNumber = head.classList.contains("number");
      const was = head.getAttribute("aria-sort");
      const isDescending = was === "none" ? isNumber : was === "ascending";
      for (const each of heads) each.setAttribute("aria-sort", "none");
      head.setAttribute("aria-sort", isDescending ? "descending" : "ascending");
      const order = (a: string, b: string) =>
        isNumber ? Number(a) - Number(b) : a.localeCompare(b, "en", { numeric: true });
      const sign = isDescending ? -1 : 1;
      const body = table.tBodies[0];
      body.append(...[...body.rows].sort((a, b) => sign * order(valueOf(a, column), valueOf(b, column))));
    });
  }
}

/** Connects the filter controls to the table of submissions, and shows how many rows match. */
export function filterSubmissions(): void {
  const name = find<HTMLInputElement>("filter-name");
  const status = find<HTMLSelectElement>("filter-status");
  const counter = find("filter-count");
  const rows = [...find<HTMLTableElement>("submissions-table").tBodies[0].rows];
  const show = (): void => {
    // The words may come in any order, since platforms write both "Ada Lovelace" and "Lovelace, Ada".
    const words = plainSpellingsOf(name.value)[0].split(/[\s,]+/);
    let shownCount = 0;
    for (const row of rows) {
      const kinds = row.dataset.kinds!.split(",");
      const isShown =
        (status.value === "all" || kinds.includes(status.value)) &&
        words.every((word) => row.dataset.search!.includes(word));
      row.hidden = !isShown;
      if (isShown) shownCount++;
    }
    counter.textContent = shownCount === rows.length ? "" : `${shownCount} of ${rows.length} shown`;
  };
  name.addEventListener("input", show);
  status.addEventListener("change", show);
  // After Back, the browser restores the controls once this script has run, and sends them no event.
  addEventListener("pageshow", show);
  show();
}
