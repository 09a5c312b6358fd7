/** Makes the column headers sort a table: numbers descending, text ascending. A second click reverses the order. */

function valueOf(row: HTMLTableRowElement, column: number): string {
  const cell = row.cells[column];
  return cell.dataset.value ?? cell.textContent ?? "";
}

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
