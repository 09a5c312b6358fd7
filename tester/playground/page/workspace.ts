/** Manages the submission's files in the playground: their tabs, the editor, and the buttons that replace them. */
import { getOrInsert } from "../../base/get-or-insert";
import { few } from "../../base/text/few";
import { find, onClick } from "../../report/element";
import { isAttachment, shownName } from "../attachments";
import { readChosenFiles } from "../chosen-files";
import { isCode, nameAmong, spellLike, whyNotNew } from "../file-names";
import type { FileTexts } from "../file-texts";
import { gapsIn } from "../gaps";
import type { Kit, ListedLab } from "../kit";
import type { MarkedLine } from "../messages";
import { AttachmentList } from "./attachment-list";
import { Editor } from "./editor";
import { FileSet, type Direction, type FileChanges } from "./file-set";
import type { AskLanguage } from "./language-help";
import type { PageStorage } from "./storage";
import { Tabs } from "./tabs";
import { download } from "./zip";

const DIRECTIONS: readonly Direction[] = ["undo", "redo"];

/** The most files that the bar above the editor names. A question names them all. */
const NAMED_MAX = 4;

function withoutAttachments(files: FileTexts): FileTexts {
  return Object.fromEntries(Object.entries(files).filter(([name]) => !isAttachment(name)));
}

export class Workspace {
  lab!: ListedLab;
  private files: FileTexts = {};
  private readonly editor: Editor;
  /** Each set of files that has been open, by its first files. */
  private readonly sets = new Map<FileTexts, FileSet>();
  private readonly tabs = new Tabs(find("files"), (name) => this.open(name));
  private readonly attachments = new AttachmentList((removals) => this.replace(removals));
  private readonly example = find<HTMLSelectElement>("example");

  /**
   * @param linked the files in the page's URL, if any
   * @param onChange is called whenever `code` may have changed
   */
  constructor(
    private readonly kit: Kit,
    private readonly storage: PageStorage,
    private readonly linked: FileTexts | undefined,
    ask: AskLanguage,
    private readonly onChange: () => void,
  ) {
    this.editor = new Editor(find("editor"), ask, (name, text) => this.edit(name, text));
    this.example.append(...Object.keys(kit.examples).map((name) => new Option(name)));
    find("examples").hidden = this.example.length === 1 || linked !== undefined;
    find("linked").hidden = linked === undefined;
    this.addListeners();
  }

  /** The files that the tester and a link get. Notes stay in the editor. */
  get code(): FileTexts {
    return Object.fromEntries(Object.entries(this.files).filter(([name]) => isCode(name)));
  }

  /** Opens a lab part's submission at the part's first `todo`. Each protocol has a separate submission. */
  setLab(lab: ListedLab): void {
    const isOtherStarter = lab.starter !== this.lab?.starter;
    this.lab = lab;
    if (isOtherStarter) this.editor.forget();
    if (isOtherStarter) this.load();
    const name = lab.files.find((each) => each in this.files) ?? this.editor.name;
    this.open(name);
    const [gap] = gapsIn({ [name]: this.files[name] }, lab.lab);
    if (gap !== undefined) this.editor.goTo(gap.line);
  }

  open(name: string, line?: number): void {
    if (!(name in this.files)) return;
    // Starter files in subfolders get a tab only if they are open, or if this lab part needs them.
    const isShown = (each: string): boolean =>
      each === name || !each.includes("/") || !(each in this.starter) || this.lab.files.includes(each);
    this.tabs.show(Object.keys(this.files).filter(isShown), name);
    find("remove").hidden = name in this.set.first;
    this.editor.open(name, this.files[name], line);
  }

  /** Marks a failure's line and goes there, but leaves the keyboard's focus where it is. Removes the earlier mark. */
  mark(site: MarkedLine | undefined): void {
    this.editor.unmark();
    if (site === undefined || !(site.file in this.files)) return;
    this.open(site.file);
    this.editor.mark(site.line, site.isUnmarked);
  }

  private get starter(): FileTexts {
    return this.kit.starters[this.lab.starter];
  }

  /** The files on the screen. The code from a link or an example is never stored, so it can't replace the user's. */
  private get set(): FileSet {
    const external = this.linked ?? this.kit.examples[this.example.value];
    const first = external ?? this.starter;
    const name = this.lab.starter === "" ? "submission" : `submission.${this.lab.starter}`;
    return getOrInsert(this.sets, first, () =>
      external ? new FileSet(first) : new FileSet(first, this.storage, name),
    );
  }

  private addListeners(): void {
    const upload = find<HTMLInputElement>("upload");
    onClick("open", () => upload.click());
    upload.addEventListener(
      "change",
      () => void this.openUploads([...upload.files!]).finally(() => (upload.value = "")),
    );
    onClick("download", () => void download(this.set.load()));
    onClick("restart", () => this.startOver());
    onClick("add", () => this.add());
    onClick("remove", () => {
      if (confirm(`Delete ${this.editor.name}?`)) this.replace({ [this.editor.name]: undefined });
    });
    for (const direction of DIRECTIONS) onClick(`${direction}-files`, () => this.step(direction));
    this.example.addEventListener("change", () => {
      this.editor.forget();
      this.load();
    });
    this.storage.addEventListener("change", () => this.load());
  }

  private load(): void {
    const files = this.set.load();
    this.files = withoutAttachments(files);
    this.attachments.show(files);
    this.open(this.editor.name in this.files ? this.editor.name : Object.keys(this.files)[0]);
    for (const direction of DIRECTIONS) {
      const names = few(this.set.namesFor(direction).map(shownName), NAMED_MAX);
      find(`${direction}-files`).hidden = names.length === 0;
      find(`${direction}-names`).textContent = names.join(", ");
    }
    this.onChange();
  }

  private edit(name: string, text: string): void {
    this.files = { ...this.files, [name]: text };
    this.set.edit({ [name]: text });
    this.onChange();
  }

  private replace(changes: FileChanges): void {
    this.set.replace(changes);
    this.load();
  }

  private step(direction: Direction): void {
    this.set.step(direction);
    this.load();
  }

  /** Returns the names of the files that would lose something that the user has written. */
  private listReplacedBy(files: FileTexts): string {
    const stored = this.set.load();
    const isLost = (name: string): boolean => ![undefined, files[name], this.set.first[name]].includes(stored[name]);
    return Object.keys(files).filter(isLost).map(shownName).join(", ");
  }

  private startOver(): void {
    const replaced = this.listReplacedBy(this.set.first);
    if (replaced !== "" && confirm(`Start over in ${replaced}? You can undo this.`)) this.replace(this.set.first);
  }

  private add(): void {
    const typed = prompt("Name of the new file, such as log.ts or util/log.ts:")?.trim();
    if (typed === undefined) return;
    const name = spellLike(Object.keys(this.files), typed);
    const why = whyNotNew(this.files, name, this.lab);
    if (why !== undefined) return alert(`Can't create ${name}: ${why}.`);
    if (!(name in this.files)) this.edit(name, "");
    this.open(name, 1);
  }

  private async openUploads(chosen: readonly File[]): Promise<void> {
    const read = chosen.map(async (file) => ({ name: file.name, bytes: new Uint8Array(await file.arrayBuffer()) }));
    const added = Object.keys(this.files).filter((name) => !(name in this.starter));
    const opened = readChosenFiles(await Promise.all(read), this.lab, [...this.lab.files, ...added]);
    const editable = withoutAttachments(opened.files);
    const names = Object.keys(editable);
    if (names.length === 0) return alert(opened.notes.join("\n"));
    const { files: named, notes } = nameAmong(Object.keys(this.files), editable);
    const files = {
      ...named,
      ...Object.fromEntries(Object.entries(opened.files).filter(([name]) => isAttachment(name))),
    };
    const replaced = this.listReplacedBy(files);
    const loss = replaced === "" ? [] : [`This replaces your ${replaced}. You can undo that.`];
    if (confirm([...loss, ...opened.notes, ...notes, `Open ${names.join(", ")}?`].join("\n"))) this.replace(files);
  }
}
