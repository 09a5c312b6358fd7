/** The playground's code editor, a wrapper around CodeMirror. It also highlights the line that a failure points to. */
import { acceptCompletion } from "@codemirror/autocomplete";
import { javascript } from "@codemirror/lang-javascript";
import { syntaxHighlighting } from "@codemirror/language";
import { EditorState, StateEffect, StateField } from "@codemirror/state";
import { Decoration, keymap } from "@codemirror/view";
import { classHighlighter } from "@lezer/highlight";
import { basicSetup, EditorView } from "codemirror";
import { isCode } from "../file-names";
import { languageHelp, type AskLanguage } from "./language-help";

/**
 * Scrolls an unfocused editor without moving the page. CodeMirror would scroll both, which hides the cluster on a
 * phone.
 */
function scrollWithoutPage(view: EditorView, { head }: { head: number }): boolean {
  if (view.hasFocus) return false;
  view.scrollDOM.scrollTop = view.lineBlockAt(head).top - view.scrollDOM.clientHeight / 2;
  return true;
}

/** Marks the line at this position, or none. */
const setMark = StateEffect.define<number | undefined>();
const MARK = Decoration.line({ class: "marked" });

/** The mark of a failure's line. It moves with the line while the user types. */
const markedLine = StateField.define<number | undefined>({
  create: () => undefined,
  update(at, { effects, changes }) {
    const effect = effects.find((each) => each.is(setMark));
    return effect ? (effect.value as number | undefined) : at === undefined ? at : changes.mapPos(at, 1);
  },
  provide: (field) =>
    EditorView.decorations.compute([field, "doc"], (state) => {
      const at = state.field(field);
      return Decoration.set(at === undefined ? [] : MARK.range(state.doc.lineAt(at).from));
    }),
});

/**
 * The code editor. It shows one file at a time, and each file has its own undo history.
 *
 * It uses CodeMirror, which is small. `@typescript/vfs` and `@valtown/codemirror-ts` would save little code, and add a
 * second in-memory file system.
 */
export class Editor {
  private readonly view: EditorView;
  /** The editor state and scroll position of each file that was open earlier. */
  private readonly states = new Map<string, { state: EditorState; scroll: StateEffect<unknown> }>();
  name = "";

  /**
   * @param ask sends a request to TypeScript
   * @param onChange is called after each edit by the user
   */
  constructor(
    parent: HTMLElement,
    private readonly ask: AskLanguage,
    private readonly onChange: (name: string, text: string) => void,
  ) {
    this.view = new EditorView({ parent });
  }

  /** Opens a file. If `line` (from 1) is given, it moves the cursor there and focuses the editor. */
  open(name: string, text: string, line?: number): void {
    const { view } = this;
    this.states.set(this.name, { state: view.state, scroll: view.scrollSnapshot() });
    this.name = name;
    const { state = this.newState(name, text), scroll = EditorView.scrollIntoView(0) } = this.states.get(name) ?? {};
    const isSame = state.doc.eq(state.toText(text));
    // If the file was changed outside the editor, apply the change as an edit, so that Ctrl+Z can undo it.
    view.setState(isSame ? state : state.update({ changes: { from: 0, to: state.doc.length, insert: text } }).state);
    view.dispatch({ effects: isSame ? scroll : EditorView.scrollIntoView(0) });
    if (line === undefined) return;
    this.goTo(line);
    view.focus();
  }

  /** Moves the cursor to a line without moving the focus. */
  goTo(line: number): void {
    const { doc } = this.view.state;
    const { from } = doc.line(Math.min(Math.max(line, 1), doc.lines));
    this.view.dispatch({ selection: { anchor: from }, effects: EditorView.scrollIntoView(from, { y: "center" }) });
  }

  /** @param isNeutral true if the run has no evidence against the line */
  mark(line: number, isNeutral = false): void {
    this.view.dom.parentElement!.classList.toggle("neutral", isNeutral);
    this.goTo(line);
    const { doc, selection } = this.view.state;
    const { from, text } = doc.lineAt(selection.main.from);
    // The mark follows the line's code, because a line break before it replaces the indentation.
    this.view.dispatch({ effects: setMark.of(from + text.search(/\S|$/)) });
  }

  unmark(): void {
    const effects = setMark.of(undefined);
    this.view.dispatch({ effects });
    for (const file of this.states.values()) file.state = file.state.update({ effects }).state;
  }

  forget(): void {
    this.states.clear();
    this.name = "";
  }

  private newState(name: string, doc: string): EditorState {
    const listener = EditorView.updateListener.of((update) => {
      if (update.docChanged) this.onChange(name, update.state.doc.toString());
    });
    const label = EditorView.contentAttributes.of({ "aria-label": `Code in ${name}`, tabindex: "0" });
    const language = isCode(name)
      ? [javascript({ typescript: true }), syntaxHighlighting(classHighlighter), languageHelp(name, this.ask)]
      : [];
    const isDark = EditorView.darkTheme.of(matchMedia("(prefers-color-scheme: dark)").matches);
    const keys = keymap.of([{ key: "Tab", run: acceptCompletion }]);
    return EditorState.create({
      doc,
      extensions: [
        basicSetup,
        EditorView.lineWrapping,
        EditorView.scrollHandler.of(scrollWithoutPage),
        markedLine,
        keys,
        language,
        label,
        listener,
        isDark,
      ],
    });
  }
}
