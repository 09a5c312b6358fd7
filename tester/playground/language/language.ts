/**
 * The TypeScript language service behind the playground's editor: completions, type information and errors for a
 * submission. It runs in a web worker.
 */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import * as ts from "typescript";
import { getOrInsert } from "../../base/get-or-insert";
import { entriesOf, type ReplicaClass, type RoleInterface } from "../../engine/runtime/entries";
import { engineLint } from "../../submission/compiler/engine-lint";
import { findTypeErrors, optionsFor, type TypeErrors } from "../../submission/type-check/type-errors";
import { MemoryTree } from "../../submission/memory-tree";
import { OWN_FOLDER, createResolver } from "../../submission/type-check/type-host";
import { Sources } from "../../submission/sources";
import type { Problem } from "../../submission/compiler/problem";
import type { Role } from "../../submission/compiler/compile";
import type { FileTexts } from "../file-texts";
import type { Declarations } from "./declarations";
import { useMemory } from "./typescript-system";

const GLOBALS = "/tester/realm/globals.d.ts";

/** The worst rank that a completion can have. CodeMirror's `boost` is the negated rank, and must be at least -99. */
const RANK_MAX = 99;

export interface EditedSubmission {
  files: FileTexts;
  protocol: string;
}

interface CompletionOffer {
  name: string;
  /** TypeScript's name for the kind of symbol: `method`, `local var`. */
  kind: string;
  /** The sort order, from 1 (best match) to {@link RANK_MAX}. */
  rank: number;
}

export interface CompletionOffers {
  /** The start of the text that a completion replaces. If undefined, it replaces the word before the cursor. */
  from: number | undefined;
  offers: readonly CompletionOffer[];
}

/** A symbol's signature, such as `(method) Raft.getState(): RaftState`, and its doc comment. */
export interface SymbolInfo {
  signature: string;
  comment: string;
}

export class EditorLanguage {
  private readonly service: ts.LanguageService;
  private replica!: ReplicaClass;
  private names: readonly string[] = [];
  private sources = new Sources(new MemoryTree({}));
  private submissionJson = "";
  /** The editor's marks and a run's summary need the same check. */
  private readonly checks = new Map<RoleInterface, TypeErrors>();

  constructor(private readonly declarations: Declarations) {
    const system = useMemory();
    for (const [path, text] of Object.entries(declarations.files)) writeFileSync(path, text);
    const options = optionsFor("/");
    this.service = ts.createLanguageService({
      getCompilationSettings: () => options,
      getScriptFileNames: () => [...this.names.map(pathOf), GLOBALS],
      // TypeScript only compares versions to detect a change, so a file's contents can serve as its version.
      getScriptVersion: (path) => system.readFile(path) ?? "",
      getScriptSnapshot: (path) => {
        const text = system.readFile(path);
        return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
      },
      getDefaultLibFileName: ts.getDefaultLibFilePath,
      getCurrentDirectory: system.getCurrentDirectory,
      fileExists: system.fileExists,
      readFile: system.readFile,
      resolveModuleNameLiterals: createResolver(system, options, {
        resolveImport: (...asked) => this.sources.resolveImport(...asked),
      }),
    });
    // Parse the declarations now, so that the first request doesn't have to wait for them.
    this.service.getProgram();
  }

  /** Replaces the submission that later requests refer to. */
  take({ files, protocol }: EditedSubmission): void {
    const json = JSON.stringify([files, protocol]);
    if (json !== this.submissionJson) this.checks.clear();
    this.submissionJson = json;
    this.replica = this.declarations.replicas[protocol];
    rmSync(OWN_FOLDER, { recursive: true });
    const entries = this.declarations.services.flatMap((service) => entriesOf(service, this.replica));
    this.sources = new Sources(new MemoryTree(files), this.replica.file, entries);
    this.names = Object.keys(files);
    for (const name of this.names) writeFileSync(pathOf(name), files[name]);
  }

  /** Returns the completions at a position. */
  offers(file: string, at: number): CompletionOffers | undefined {
    const found = this.service.getCompletionsAtPosition(pathOf(file), at, {});
    if (found === undefined) return undefined;
    // A deprecated name's sort text starts with a letter instead of a number, so it sorts last.
    const rankOf = (sortText: string): number => parseInt(sortText, 10) || RANK_MAX;
    const offers = found.entries.map(({ name, kind, sortText }) => ({ name, kind, rank: rankOf(sortText) }));
    return { from: found.optionalReplacementSpan?.start, offers };
  }

  /** Returns the signature and the doc comment of one completion. */
  meaningOfOffer(file: string, at: number, name: string): SymbolInfo | undefined {
    return toSymbolInfo(
      this.service.getCompletionEntryDetails(pathOf(file), at, name, undefined, undefined, undefined, undefined),
    );
  }

  /** Returns the signature and the doc comment of the symbol at a position, for a hover tooltip. */
  meaning(file: string, at: number): (SymbolInfo & { from: number; to: number }) | undefined {
    const found = this.service.getQuickInfoAtPosition(pathOf(file), at);
    const meaning = toSymbolInfo(found);
    if (found === undefined || meaning === undefined) return undefined;
    const { start, length } = found.textSpan;
    return { ...meaning, from: start, to: start + length };
  }

  /** Returns the errors that would stop the grader from running the submission as `role`, and the warnings. */
  check(role: Role): { errors: Problem[]; warnings: readonly Problem[] } {
    const service = this.declarations.services.find(({ name }) => name === role) ?? "raft";
    const { diagnostics, contract, warnings } = this.checkOnce(service);
    return { errors: [...diagnostics, ...contract], warnings };
  }

  /** Returns the type errors and warnings that the command line would report for a file. */
  problems(file: string): (Problem & { isWarning?: true })[] {
    const role =
      this.declarations.services.find((service) => entriesOf(service, this.replica).includes(file)) ?? "raft";
    const { diagnostics, contract, warnings } = this.checkOnce(role);
    const advice = [...warnings, ...engineLint(file, readFileSync(pathOf(file), "utf8"))];
    return [...diagnostics, ...contract, ...advice.map((each) => ({ ...each, isWarning: true as const }))].filter(
      (problem) => problem.file === file,
    );
  }

  private checkOnce(role: RoleInterface): TypeErrors {
    return getOrInsert(this.checks, role, () => findTypeErrors(this.sources, role, this.replica, "/"));
  }
}

const pathOf = (name: string): string => OWN_FOLDER + name;

function toSymbolInfo(found: ts.QuickInfo | ts.CompletionEntryDetails | undefined): SymbolInfo | undefined {
  if (found?.displayParts === undefined) return undefined;
  return {
    signature: ts.displayPartsToString(found.displayParts),
    comment: ts.displayPartsToString(found.documentation),
  };
}
