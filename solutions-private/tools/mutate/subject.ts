/** A program's files in memory, with methods to compile them, type-check them and list their mutants. */
import { join } from "node:path";
import * as ts from "typescript";
import { kitRoot } from "../../../tester/base/kit-root";
import { UsageError } from "../../../tester/base/usage-error";
import { roleInterface, serviceFiles } from "../../../tester/course/roles";
import type { Program } from "../../../tester/engine/runtime/program";
import { compile, interfaceOf } from "../../../tester/run/gate/compile";
import { formatProblem } from "../../../tester/submission/compiler/problem";
import { MemoryTree } from "../../../tester/submission/memory-tree";
import { Sources } from "../../../tester/submission/sources";
import { findTypeErrors, optionsFor } from "../../../tester/submission/type-check/type-errors";
import { createRestrictedHost, OWN_FOLDER } from "../../../tester/submission/type-check/type-host";
import { mutantsOf, type Mutant } from "./mutations";
import { writeWholeFile } from "../../../tester/base/whole-file";

export class Subject {
  private readonly programs = new Map<string, Promise<Program>>();

  /** @param files the files' texts, by name */
  constructor(
    readonly files: Readonly<Record<string, string>>,
    readonly protocol: string,
  ) {}

  static read(folder: string, protocol: string): Subject {
    const { files, problem } = new Sources(folder, interfaceOf(protocol).replica.file, serviceFiles());
    if (problem !== undefined) throw new UsageError(problem);
    return new Subject(Object.fromEntries(files.map(({ name, text }) => [name, text])), protocol);
  }

  with({ mutation, text }: Mutant): Subject {
    return new Subject({ ...this.files, [mutation.file]: text }, this.protocol);
  }

  program(role: string): Promise<Program> {
    if (!this.programs.has(role)) this.programs.set(role, this.compile(role));
    return this.programs.get(role)!;
  }

  /**
   * Returns the first error from the submission type check. It runs in this process, so the libraries are parsed only
   * once.
   */
  typeError(role: string): string | undefined {
    const { replica } = interfaceOf(this.protocol);
    const { diagnostics, contract } = findTypeErrors(this.sources(), roleInterface(role), replica, kitRoot());
    return [...diagnostics, ...contract].map(formatProblem).at(0);
  }

  mutants(files: readonly string[]): Mutant[] {
    const options = optionsFor(kitRoot());
    const roots = [...files.map((file) => OWN_FOLDER + file), join(kitRoot(), "tester", "realm", "globals.d.ts")];
    const program = ts.createProgram(roots, options, createRestrictedHost(options, this.sources(), kitRoot(), ""));
    const checker = program.getTypeChecker();
    return files.flatMap((file) => mutantsOf(file, program.getSourceFile(OWN_FOLDER + file)!, checker));
  }

  write(folder: string): void {
    for (const [file, text] of Object.entries(this.files)) writeWholeFile(join(folder, file), text);
  }

  private sources(): Sources {
    return new Sources(new MemoryTree(this.files), interfaceOf(this.protocol).replica.file, serviceFiles());
  }

  private async compile(role: string): Promise<Program> {
    const compiled = await compile(new MemoryTree(this.files), role, this.protocol);
    if (compiled.ok) return compiled.program;
    throw new UsageError(`The program doesn't compile: ${formatProblem(compiled.problems[0])}`);
  }
}
