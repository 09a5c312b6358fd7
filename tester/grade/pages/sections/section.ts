/**
 * Returns a section of the class report that starts folded. The page's script opens it for a link to it, and for
 * printing.
 */
export function foldedSection(id: string, title: string, body: string): string {
  return `<section id="${id}">
<details class="fold">
<summary><h2>${title}</h2></summary>
${body}
</details>
</section>`;
}
