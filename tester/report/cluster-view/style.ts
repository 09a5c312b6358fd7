/** The CSS for the cluster view's picture (class `cv`), both in a page and in an exported SVG file. */
import { DARK, LIGHT, type Palette } from "./colours";

function formatCssVariables({ terms, ...named }: Palette): string {
  const all = [...Object.entries(named), ...terms.map((colour, i) => [`t${i}`, colour])];
  return `.cv{${all.map(([name, colour]) => `--${name}:${colour}`).join(";")}}`;
}

/** One rule per line. `STYLE` prefixes each with `.cv`. `--c` is the color of the current term. */
const RULES = `
text{font:11px system-ui,sans-serif;fill:var(--ink);text-anchor:middle;dominant-baseline:central;white-space:pre}
path{fill:none;stroke-linecap:round;stroke-linejoin:round}
.hit{fill:none;stroke:transparent;stroke-width:14}
.name{font-size:15px;font-weight:700}
.note{fill:var(--faint)}
.halo{fill:none;stroke:var(--ink);stroke-width:1.5}
.halo.bad{stroke:var(--bad);stroke-width:2.5}
.around .halo{fill:var(--shade);stroke:none}
.around .halo.bad{fill:color-mix(in srgb,var(--bad) 14%,var(--paper));stroke:var(--bad);stroke-width:2}
.wire{stroke:var(--line);stroke-width:1;opacity:.8}
.cut .wire{stroke-dasharray:1 6;stroke:var(--faint);stroke-width:1.2}
.gap{stroke:var(--paper);stroke-width:8}
.sign{stroke:var(--faint);stroke-width:1.8}
.server .body{fill:color-mix(in srgb,var(--c) 20%,var(--paper))}
.server .title{font-size:13px}
:is(.server .title,.server .note,.group .heading){stroke:var(--paper);stroke-width:4;stroke-linejoin:round;paint-order:stroke}
.candidate .body{stroke:var(--c);stroke-width:2;stroke-dasharray:5 4;fill:var(--paper)}
:is(.candidate,.leader) .title{font-weight:700}
.leader .body{fill:var(--c)}
.leader :is(.name,.term){fill:var(--paper)}
.apart .note{fill:var(--ink);font-weight:700}
.server.down .body{fill:var(--panel);stroke:var(--line)}
.server.down text{fill:var(--faint)}
.track{fill:none;stroke:var(--line);stroke-width:3;opacity:.4}
.left{fill:none;stroke:var(--c);stroke-width:3;stroke-dasharray:1 1}
.clerk .body{fill:var(--panel);stroke:var(--line)}
.clerk.open .body{fill:var(--paper);stroke:var(--faint);stroke-dasharray:4 3}
.clerk .name{font-size:12px}
.clerk :is(.name,.call){text-anchor:start}
.clerk .note{text-anchor:end}
.message .hit{fill:transparent;stroke:none}
.aside{opacity:.35}
.solid{fill:var(--c);stroke:var(--paper);stroke-width:2;paint-order:stroke}
.hollow{fill:var(--paper);stroke:var(--c);stroke-width:1.6}
.mark{stroke:var(--c);stroke-width:1.8}
.lost{stroke:var(--faint);stroke-width:1.8}
.hold{fill:none;stroke:var(--faint);stroke-dasharray:3 2}
.route{--c:var(--ink)}
.route.bad{--c:var(--bad)}
.shaft{stroke:var(--c);stroke-width:2}
.head{fill:var(--c)}
.label .body{fill:var(--paper);stroke:var(--line);opacity:.9}
.label text{fill:var(--faint)}
.label.meant .body{stroke:var(--ink);opacity:1}
.label.meant text{fill:var(--ink)}
.label.bad .body{stroke:var(--bad)}
.border{fill:none;stroke:var(--faint);stroke-opacity:.6}
.group .heading{font-size:12px;font-weight:700;text-anchor:start}
rect.item{fill:var(--panel)}
text.item{fill:var(--faint)}
rect.item.owned{fill:var(--ink)}
text.item.owned{fill:var(--paper)}
.row{text-anchor:start;fill:var(--faint)}
.name.row{font-size:13px;fill:var(--ink)}
.down .name.row{fill:var(--faint);text-decoration:line-through}
.index{fill:var(--faint)}
.index.meant{fill:var(--ink);font-weight:700}
.empty{stroke:var(--line);stroke-width:3}
rect.committed{fill:var(--c)}
text.committed{font-size:13px;fill:var(--paper);font-weight:700}
rect.pending{fill:var(--paper);stroke:var(--c);stroke-width:1.4;stroke-dasharray:3 2}
text.pending{font-size:13px;fill:var(--c);font-weight:700}
.row.disk{fill:var(--bad)}
.missing{stroke:var(--bad);stroke-width:1.8}
.progress{fill:var(--ink)}
.snapshot{fill:var(--line)}
${LIGHT.terms.map((_, i) => `.t${i}{--c:var(--t${i})}`).join("\n")}`;

export const STYLE = `${formatCssVariables(LIGHT)}
@media (prefers-color-scheme:dark){${formatCssVariables(DARK)}}${RULES.replaceAll("\n", "\n.cv ")}`;
