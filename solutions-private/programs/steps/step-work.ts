/** Describes the work of a lab part's step by the edits that take it out of the reference solution. */
import assert from "node:assert";
import { applyChanges, type Change, type SourceFile, type Sources } from "../change";

/** Returns a change that fits the text as the earlier edits left it. */
export type Edit = (sources: Sources) => Change;

export interface StepWork {
  /** Turns the solution that stops after this step into the one that stops before it. */
  undo: readonly Edit[];
  /** The step's usual mistakes by name, as edits of the solution that stops after it. */
  mistakes: Readonly<Record<string, readonly Edit[]>>;
}

/** The steps of lab parts that build on each other, in the order of work. */
export type WorkByLab = Readonly<Record<string, readonly StepWork[]>>;

interface FileEdits {
  swap(find: string, replace: string): Edit;
  drop(find: string): Edit;
  /** Replaces a method's body. */
  rewrite(method: string, body: string): Edit;
  dropMethods(...methods: string[]): Edit[];
}

export function editsOf(file: SourceFile): FileEdits {
  const swap: FileEdits["swap"] = (find, replace) => () => ({ file, find, replace });
  const swapMethod =
    (name: string, replacement: (head: string) => string): Edit =>
    (sources) => {
      const method = String.raw`^((?:  /\*\*.*\n)?  (?:private )?(?:async )?${name}\([^;]*?\{\n)[^]*?^  \}\n`;
      const found = new RegExp(method, "m").exec(sources[file]);
      assert(found !== null, `${file} has no method ${name}`);
      return { file, find: found[0], replace: replacement(found[1]) };
    };
  return {
    swap,
    drop: (find) => swap(find, ""),
    rewrite: (method, body) => swapMethod(method, (head) => `${head}    ${body}\n  }\n`),
    dropMethods: (...methods) => methods.map((method) => swapMethod(method, () => "")),
  };
}

/** Returns the changes that the edits make, one after the other. `name` is for error messages. */
export function changesOf(name: string, original: Sources, edits: readonly Edit[]): Change[] {
  let sources = original;
  return edits.map((edit) => {
    const change = edit(sources);
    sources = applyChanges(sources, { name, changes: [change] });
    return change;
  });
}
