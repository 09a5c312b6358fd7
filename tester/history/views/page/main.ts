/**
 * The script of the HTML page that `raftlab check-history` writes. It filters the chart, and shows the details of the
 * selected operation.
 */
import type { PageData, PageOperation } from "../history-report";
import { clientName } from "../words";
import { Chart } from "./chart";
import { element, find, onClick } from "../../../report/element";

const data = JSON.parse(find("data").textContent!) as PageData;
const part = find("part") as HTMLSelectElement;
/** The checkbox "only the smallest set". It is null if the history has no violation. */
const only = document.getElementById("only") as HTMLInputElement | null;
const chart = new Chart(find("chart"), find("canvas"), showDetails);

function showDetails(operation: PageOperation): void {
  const { client, place, after, from, to, time } = operation;
  const returned = to === null ? "never returned" : `returned at ${data.clock} ${to}`;
  const facts = [`Invoked at ${data.clock} ${from}, ${returned}${time === undefined ? "" : ` (${time})`}.`];
  if (place !== null)
    facts.push(
      `It is number ${place} in the order${after === undefined ? "" : `, and the value after it is ${after}`}.`,
    );
  if (operation.isStuck)
    facts.push("Its timing allows it to come next in the longest valid order, but its result doesn't fit there.");
  if (operation.isSmallest) facts.push("◆ It belongs to the smallest set found that has no valid order.");
  const first = element("p", "", element("span", "", `${clientName(client)}: `), element("code", "", operation.text));
  find("detail").replaceChildren(first, element("p", "", facts.join(" ")));
}

function updateChart(): void {
  const chosen = part.value === "all" ? undefined : Number(part.value);
  const inPart = data.operations.filter((operation) => chosen === undefined || operation.part === chosen);
  const smallest = inPart.filter(({ isSmallest }) => isSmallest);
  if (only !== null) only.disabled = smallest.length === 0;
  const visible = only?.checked && smallest.length > 0 ? smallest : inPart;
  chart.show(visible);
  chart.choose(smallest[0] ?? visible[0], false);
}

part.value = String(data.first);
part.addEventListener("change", updateChart);
only?.addEventListener("change", updateChart);
onClick("closer", () => chart.zoom(1.5));
onClick("wider", () => chart.zoom(1 / 1.5));
updateChart();
