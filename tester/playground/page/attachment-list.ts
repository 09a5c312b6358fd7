/** The list of attachments above the editor. Undo covers a removal, so it needs no question. */
import { counted } from "../../base/text/counted";
import { button, element, find, onClick } from "../../report/element";
import { listAttachments, shownName } from "../attachments";
import type { FileTexts } from "../file-texts";
import type { FileChanges } from "./file-set";

/** Base64 has four characters for three bytes. */
function formatSize(base64: string): string {
  return `${Math.ceil((base64.length * 3) / 4 / 1_024).toLocaleString("en")} KB`;
}

export class AttachmentList {
  private names: readonly string[] = [];

  constructor(private readonly replace: (removals: FileChanges) => void) {
    onClick("detach-all", () => this.remove(this.names));
  }

  show(files: FileTexts): void {
    this.names = listAttachments(files);
    find("attachments").hidden = this.names.length === 0;
    find("attached-count").textContent = `${counted(this.names.length, "attachment")} in your zip`;
    find("attached").replaceChildren(...this.names.map((name) => this.renderRow(name, files[name])));
  }

  private renderRow(name: string, base64: string): HTMLLIElement {
    const remove = button("Remove", () => this.remove([name]));
    remove.ariaLabel = `Remove ${shownName(name)}`;
    return element("li", "", element("span", "", shownName(name)), element("small", "", formatSize(base64)), remove);
  }

  private remove(names: readonly string[]): void {
    this.replace(Object.fromEntries(names.map((name) => [name, undefined])));
    // The button that had the focus may be gone.
    find(this.names.length === 0 ? "undo-files" : "attached-count").focus();
  }
}
