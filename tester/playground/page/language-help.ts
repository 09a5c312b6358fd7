/** Connects TypeScript to the editor: completions, hover tooltips and error marks. */
import {
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
} from "@codemirror/autocomplete";
import { linter, type Diagnostic } from "@codemirror/lint";
import type { EditorState, Extension } from "@codemirror/state";
import { hoverTooltip } from "@codemirror/view";
import type { Problem } from "../../submission/compiler/problem";
import type { SymbolInfo } from "../language/language";
import type { MethodResult, Arguments, LanguageMethod } from "../language/messages";
import { element } from "../../report/element";

/** Calls a method of the TypeScript service in its worker. */
export type AskLanguage = <M extends LanguageMethod>(method: M, ...args: Arguments<M>) => Promise<MethodResult<M>>;

/** The editor checks for errors after the user has stopped typing for this long. */
const PAUSE_MS = 500;

/** CodeMirror's icon for each kind of TypeScript symbol. Other kinds get the variable icon. */
const ICONS: Readonly<Record<string, string>> = {
  method: "method",
  function: "function",
  "local function": "function",
  class: "class",
  interface: "interface",
  property: "property",
  getter: "property",
  setter: "property",
  type: "type",
  keyword: "keyword",
  string: "text",
};

export function languageHelp(file: string, ask: AskLanguage): Extension {
  const offer = (context: CompletionContext): Promise<CompletionResult | null> => fetchCompletions(context, file, ask);
  return [
    autocompletion({ override: [offer] }),
    hoverTooltip(async (_, at) => {
      const found = await ask("meaning", file, at);
      return found === undefined
        ? null
        : { pos: found.from, end: found.to, create: () => ({ dom: renderMeaning(found) }) };
    }),
    linter(async ({ state }) => (await ask("problems", file)).map((problem) => toDiagnostic(state, problem)), {
      delay: PAUSE_MS,
    }),
  ];
}

async function fetchCompletions(
  context: CompletionContext,
  file: string,
  ask: AskLanguage,
): Promise<CompletionResult | null> {
  const { pos, explicit } = context;
  // Offer completions within a word, after a dot (for members), and after a quote (for RPC method names).
  if (!explicit && context.matchBefore(/[\w$."']$/) === null) return null;
  const found = await ask("offers", file, pos);
  if (found === undefined) return null;
  const options = found.offers.map(({ name, kind, rank }): Completion => {
    const info = async () => {
      const meaning = await ask("meaningOfOffer", file, pos, name);
      // The signature of a string literal only repeats the literal.
      return meaning === undefined || meaning.signature === name ? null : renderMeaning(meaning);
    };
    return { label: name, type: ICONS[kind] ?? "variable", boost: -rank, info };
  });
  return { from: found.from ?? context.matchBefore(/[\w$]*$/)!.from, options, validFor: /^[\w$]*$/ };
}

function renderMeaning({ signature, comment }: SymbolInfo): HTMLElement {
  return element("div", "meaning", element("code", "", signature), comment);
}

/** A problem has a position but no range, so this underlines the word at that position. */
function toDiagnostic(
  state: EditorState,
  { line = 1, column = 1, text, isWarning }: Problem & { isWarning?: true },
): Diagnostic {
  const { doc } = state;
  const at = Math.min(doc.line(Math.min(line, doc.lines)).from + column - 1, doc.length);
  const { from, to } = state.wordAt(at) ?? { from: at, to: at };
  return { from, to, severity: isWarning ? "warning" : "error", message: text };
}
