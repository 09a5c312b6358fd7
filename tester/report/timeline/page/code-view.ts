/**
 * The timeline page's "All code" tab. It shows a whole source file, and marks the lines that ran in the selected event.
 */
import { indexBy } from "../../../base/index-by";
import { shownLine } from "../../../base/text/shown";
import type { SourceLine } from "../../../explain/replay/ran-line";
import { button, find } from "../../element";
import { renderSourceItems, type FrameLine } from "../../html-frame";
import { NOT_RECORDED, TURN_LOST, VALUES_LEFT_OUT, type Listings, type MarkedLine } from "../timeline-data";
import { linkFieldsInCode } from "./field-links";
import type { PageRun, TimelineSelection } from "./run";

export class CodeView {
  private readonly source = find("source");
  private readonly files = find<HTMLSelectElement>("files");
  private lines: readonly (MarkedLine & Pick<FrameLine, "values" | "look">)[] = [];
  private place = 0;

  constructor(
    private readonly run: PageRun,
    private readonly listings: Listings,
  ) {
    for (const file of Object.keys(listings.files)) this.files.append(new Option(shownLine(file), file));
    this.files.addEventListener("change", () => {
      const file = this.files.value;
      this.goTo(this.lines.find((each) => each.file === file) ?? { file, line: 1 });
    });
  }

  /**
   * Shows the lines of the selected event. It scrolls to the selected line, or else to the failure's line (the `site`)
   * if that ran, or else to the first line that ran.
   *
   * @param when the words for the event, such as its time and node
   */
  show({ place, line }: TimelineSelection, when: string): void {
    const { lines, lists, ofEvents, values, valuesOfEvents, site } = this.listings;
    const { run } = this;
    this.place = place;
    const isAtSite = site !== undefined && run.turnOf[run.placeOf(site.n)] === run.turnOf[place];
    const isSite = ({ file, line }: SourceLine): boolean => file === site?.file && line === site.line;
    // A line may run several times in an event. For the failure's line, show the values of the same execution as the
    // terminal does.
    this.lines = lists[ofEvents[place]].map((index, i) => ({
      ...lines[index],
      look: isAtSite && isSite(lines[index]) ? site.look : "ran",
      values: (isAtSite && isSite(lines[index]) && site.values) || values[valuesOfEvents[place]]?.[i],
    }));
    const starts = this.lines.filter(({ starts }) => starts !== undefined);
    const none = valuesOfEvents[place] === TURN_LOST ? NOT_RECORDED.toLowerCase() : "no lines were recorded";
    find("functions").replaceChildren(
      starts.length === 0 ? `${when}: ${none}.` : `${when} ran: `,
      ...starts.map((each) => button(each.starts!, () => this.goTo(each))),
      valuesOfEvents[place] === VALUES_LEFT_OUT
        ? " This run is long, so only the events near the steps have values."
        : "",
    );
    const first = line ?? this.lines.find(isSite) ?? this.lines.at(0);
    if (first === undefined) this.draw(this.files.value);
    else this.goTo(first);
  }

  private goTo({ file, line }: SourceLine): void {
    this.draw(file);
    const target = this.source.children[line - 1] as HTMLElement;
    target.ariaCurrent = "location";
    this.source.scrollTop = target.offsetTop - this.source.clientHeight / 3;
  }

  private draw(file: string): void {
    const ran = indexBy(
      this.lines.filter((each) => each.file === file),
      "line",
    );
    const lines = this.listings.files[file].map((text, i): FrameLine => {
      const { note, values, look } = ran.get(i + 1) ?? {};
      return { label: String(i + 1), text, note, values, look };
    });
    this.files.value = file;
    this.source.innerHTML = renderSourceItems(lines);
    linkFieldsInCode(this.run, this.source, file, this.place);
  }
}
