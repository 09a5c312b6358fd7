/**
 * Manages the submission's files in the playground: their tabs, the editor, and saving them in the browser's local
 * storage.
 */
import { find, onClick } from "../../report/element";
import { foldName } from "../../submission/file-name";
import { whyInvalidName } from "../../submission/take";
import { readChosenFiles } from "../chosen-files";
import { gapsIn } from "../gaps";
import type { Kit, ListedLab } from "../kit";
import type { MarkedLine } from "../messages";
import { Editor } from "./editor";
import type { AskLanguage } from "./language-help";
import { storeInGroup, loadGroup, type StorageGroup } from "./storage";
import { Tabs } from "./tabs";
import { download, type EditorFiles } from "./zip";

export class Workspace {
  files: EditorFiles = {};
  lab!: ListedLab;
  private readonly editor: Editor;
  /** The files that the browser refused to store. */
  private readonly unsaved = new Map<StorageGroup, EditorFiles>();
  private readonly tabs = new Tabs(find("files"), (name) => this.open(name));
  private readonly example = find<HTMLSelectElement>("example");

  /**
   * @param linked the files in the page's URL, if any
   * @param onChange is called whenever `files` may have changed
   */
  constructor(
    private readonly kit: Kit,
    private readonly linked: EditorFiles | undefined,
    ask: AskLanguage,
    private readonly onChange: () => void,
  ) {
    this.editor = new Editor(find("editor"), ask, (name, text) => this.change({ [name]: text }));
    this.example.append(...Object.keys(kit.examples).map((name) => new Option(name)));
    find("examples").hidden = this.example.length === 1 || linked !== undefined;
    find("linked").hidden = linked === undefined;
    this.addListeners();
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
    find("remove").hidden = name in this.starter;
    this.editor.open(name, this.files[name], line);
  }

  /** Marks a failure's line and goes there, but leaves the keyboard's focus where it is. Removes the earlier mark. */
  mark(site: MarkedLine | undefined): void {
    this.editor.unmark();
    if (site === undefined || !(site.file in this.files)) return;
    this.open(site.file);
    this.editor.mark(site.line, site.isUnmarked);
  }

  private get starter(): EditorFiles {
    return this.kit.starters[this.lab.starter];
  }

  private get group(): StorageGroup {
    return this.lab.starter === "" ? "submission" : `submission.${this.lab.starter}`;
  }

  /**
   * The code from a link or an example, if the editor is showing either. This code never overwrites the user's stored
   * code.
   */
  private get externalFiles(): EditorFiles | undefined {
    return this.linked ?? this.kit.examples[this.example.value];
  }

  private addListeners(): void {
    const upload = find<HTMLInputElement>("upload");
    onClick("open", () => upload.click());
    upload.addEventListener(
      "change",
      () => void this.openUploads([...upload.files!]).finally(() => (upload.value = "")),
    );
    onClick("download", () => download(this.files));
    onClick("restart", () => this.startOver());
    onClick("add", () => this.add());
    onClick("remove", () => {
      if (confirm(`Delete ${this.editor.name}?`)) this.replace({ [this.editor.name]: undefined });
    });
    this.example.addEventListener("change", () => {
      this.editor.forget();
      this.load();
    });
    // Reload the files when another tab changes them, or when the user navigates back to this page.
    for (const event of ["storage", "pageshow"])
      addEventListener(event, () => {
        // `unkept` is the warning that the browser refused to store a change.
        if (this.externalFiles === undefined && find("unkept").hidden) this.load();
      });
  }

  private load(): void {
    this.files = this.externalFiles ?? { ...this.starter, ...loadGroup(this.group), ...this.unsaved.get(this.group) };
    this.show();
    this.onChange();
  }

  private show(): void {
    this.open(this.editor.name in this.files ? this.editor.name : Object.keys(this.files)[0]);
  }

  /** Updates and stores files. `undefined` removes a file. */
  private change(changes: Partial<EditorFiles>): void {
    const texts = Object.entries({ ...this.files, ...changes }).filter(([, text]) => text !== undefined);
    this.files = Object.fromEntries(texts) as EditorFiles;
    if (this.externalFiles === undefined && !storeInGroup(this.group, changes)) this.rememberUnsaved();
    this.onChange();
  }

  private rememberUnsaved(): void {
    this.unsaved.set(this.group, this.files);
    find("unkept").hidden = false;
  }

  private replace(changes: Partial<EditorFiles>): void {
    this.change(changes);
    this.show();
  }

  private startOver(): void {
    const first = this.externalFiles ?? this.starter;
    if (this.externalFiles !== undefined || confirm(`Replace your ${namesOf(first)} with the starter code?`))
      this.replace(first);
  }

  private add(): void {
    const name = prompt("Name of the new file, such as log.ts or util/log.ts:")?.trim();
    if (name === undefined) return;
    const why = whyInvalidName(name);
    if (why !== undefined) return alert(`Can't create ${name}: ${why}.`);
    this.change({ [name]: this.files[name] ?? "" });
    this.open(name, 1);
  }

  private async openUploads(chosen: readonly File[]): Promise<void> {
    const read = chosen.map(async (file) => ({ name: file.name, bytes: new Uint8Array(await file.arrayBuffer()) }));
    const { files, notes } = readChosenFiles(await Promise.all(read), this.lab);
    const question = `Open ${namesOf(files)}? This replaces any files with the same names.`;
    if (namesOf(files) === "") alert(notes.join("\n"));
    else if (confirm([...notes, question].join("\n"))) this.replace(this.withKnownNames(files));
  }

  /** Renames an incoming `Raft.ts` to `raft.ts` if that file exists, because file names may not differ only in case. */
  private withKnownNames(files: EditorFiles): EditorFiles {
    const known = (name: string): string =>
      Object.keys(this.files).find((own) => foldName(own) === foldName(name)) ?? name;
    return Object.fromEntries(Object.entries(files).map(([name, text]) => [known(name), text]));
  }
}

const namesOf = (files: EditorFiles): string => Object.keys(files).join(", ");
