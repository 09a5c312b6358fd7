/** The terminal's colors: a small set of named styles for reports, which leave text plain when color is off. */
import { createColors } from "picocolors";
import { applyStyle, type Shown } from "../../base/text/shown";
import type { Topic } from "../topics";

/** Colors text. The text must already be escaped, because escaping it afterward would destroy the color codes. */
type TextPainter = (text: Shown) => Shown;

type Colour = (text: string) => string;

/** Each line gets its own color codes, because paged output may stop after any line. */
function painter(colour: Colour): TextPainter {
  return (text) => applyStyle(text, (lines) => lines.replace(/.+/g, (each) => colour(each)));
}

/** The styles of a report. Colors may be turned off, so color must never be the only way to convey something. */
export interface Paint {
  good: TextPainter;
  bad: TextPainter;
  /** The style of warnings and undecided results. */
  doubt: TextPainter;
  strong: TextPainter;
  faint: TextPainter;
  /** Colors the first node name (or `net` or `tester`) in a line. Each node has its own color. */
  nodeName: TextPainter;
}

const NODE_NAME = /\b(?:[SC](\d+)|net|tester)\b/;

export function createPaint(isColoured: boolean): Paint {
  const c = createColors(isColoured);
  const servers = [c.cyan, c.yellow, c.magenta, c.green, c.blue, c.cyanBright, c.yellowBright];
  const colourOf = (id: string | undefined) => (id === undefined ? c.gray : servers[Number(id) % servers.length]);
  return {
    good: painter(c.green),
    bad: painter((text) => c.bold(c.red(text))),
    doubt: painter(c.yellow),
    strong: painter(c.bold),
    faint: painter(c.dim),
    nodeName: (text) =>
      applyStyle(text, (line) => line.replace(NODE_NAME, (name, id: string | undefined) => colourOf(id)(name))),
  };
}

/** Whether to use color on a stream. NO_COLOR (no-color.org) and non-terminals get plain text. */
export function isColoured(stream: { isTTY?: boolean }, environment: NodeJS.ProcessEnv): boolean {
  return stream.isTTY === true && !environment.NO_COLOR && environment.TERM !== "dumb";
}

/** Returns a function that colors log text by topic, or leaves it plain if `isColoured` is false. */
export function createTopicPainter(isColoured: boolean): (topic: Topic, text: Shown) => Shown {
  const c = createColors(isColoured);
  const colours: Record<Topic, Colour> = {
    vote: c.cyan,
    log: c.blue,
    rpc: c.cyanBright,
    term: (text) => c.bold(c.yellow(text)),
    timer: c.dim,
    persist: c.magenta,
    apply: c.green,
    client: c.greenBright,
    loss: c.gray,
    fault: c.yellow,
    print: (text) => text,
    error: (text) => c.bold(c.red(text)),
  };
  return (topic, text) => applyStyle(text, colours[topic]);
}
