/** Connects the filter controls to the table of submissions, and shows how many rows match. */
export function filterSubmissions(): void {
  const name = document.getElementById("filter-name") as HTMLInputElement;
  const status = document.getElementById("filter-status") as HTMLSelectElement;
  const counter = document.getElementById("filter-count")!;
  const rows = [...(document.getElementById("submissions-table") as HTMLTableElement).tBodies[0].rows];
  const show = (): void => {
    const wanted = name.value.trim().toLowerCase();
    let shown = 0;
    for (const row of rows) {
      const kinds = row.dataset.kinds!.split(",");
      const isShown =
        (status.value === "all" || kinds.includes(status.value)) &&
        row.cells[0].dataset.value!.toLowerCase().includes(wanted);
      row.hidden = !isShown;
      if (isShown) shown++;
    }
    counter.textContent = shown === rows.length ? "" : `${shown} of ${rows.length} shown`;
  };
  name.addEventListener("input", show);
  status.addEventListener("change", show);
  show();
}
