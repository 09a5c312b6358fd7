/** Helpers for all HTML pages: escaping text, and building a self-contained document. */
import { sha256 } from "../base/platform/sha256";
import { escape } from "./html-text";

export { escape, escapeLines } from "./html-text";

export interface PageParts {
  script: string;
  style: string;
}

export interface Page extends Omit<PageParts, "script"> {
  title: string;
  /** The body, as HTML. */
  body: string;
  /** If this is absent, the page's security policy allows no script at all. */
  script?: string;
  /** JSON data for the script, stored in the element with the id `data`. */
  data?: unknown;
  /** Allows the script to connect to the server that served the page, and to no other. */
  isServed?: true;
}

/** Escapes untrusted text and isolates it, so that right-to-left characters can't reorder the text around it. */
export function isolate(text: string): string {
  return `<bdi>${escape(text)}</bdi>`;
}

/**
 * Returns the bar at the top of a page.
 *
 * @param crumbs the texts that follow the kit's name
 * @param rest HTML
 */
export function topBar(crumbs: readonly string[], rest = ""): string {
  const trail = crumbs.map((text) => `<span class="crumb">${isolate(text)}</span>`).join("");
  return `<header class="top-bar"><b>raftlab</b>${trail}${rest}</header>`;
}

/**
 * Returns a table. `head` and `rows` are HTML.
 *
 * @param attributes the table's attributes, such as `class="lines"`
 */
export function table(attributes: string, head: string, rows: readonly string[]): string {
  return `<table ${attributes}>
<thead><tr>${head}</tr></thead>
<tbody>
${rows.join("\n")}
</tbody>
</table>`;
}

/** Returns JSON that is safe inside a script element, because it can't contain a closing tag. */
function embedJson(value: unknown): string {
  return JSON.stringify(value).replace(/</g, "\\u003c");
}

function securityPolicy(script: string | undefined, isServed = false): string {
  const scriptRules = script === undefined ? [] : [`script-src 'sha256-${sha256([script], "base64")}'`];
  const connectRules = isServed ? ["connect-src 'self'"] : [];
  return ["default-src 'none'", "style-src 'unsafe-inline'", ...scriptRules, ...connectRules].join("; ");
}

/**
 * Returns a self-contained HTML file. Its security policy allows only its own script, so injected text can't add
 * another.
 */
export function renderDocument({ title, style, body, script, data, isServed }: Page): string {
  const code = script === undefined ? undefined : `\n${script}`;
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="${securityPolicy(code, isServed)}">
<title>${escape(title)}</title>
<style>
${style}</style>
</head>
<body>
${body}
${data === undefined ? "" : `<script type="application/json" id="data">${embedJson(data)}</script>\n`}${
    code === undefined ? "" : `<script>${code}</script>\n`
  }</body>
</html>
`;
}
