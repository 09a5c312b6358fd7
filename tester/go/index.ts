/**
 * The entry point of the kit's support for Go: it implements the `Language` interface (submission/language.ts), which
 * documents each member.
 */
import type { GoProgram } from "./wasm/program";
import { LoadedGo } from "./wasm/realm";
import { spelledInGo, withGoNames, withGoWarnings } from "./wasm/warnings";
import { GO } from "../submission/language-list";
import type { Language } from "../submission/language";
import { buildGo } from "./toolchain/build";
import { toolchain } from "./toolchain/toolchain";
import { GO_CONTROL_FILES } from "./control";
import { courseEditionOf, gapInProgram } from "./edition";
import { findGo, findEnclosingModule } from "./find";
import { GLOBAL_IDS_GAP } from "./gaps";
import { readSubstituteReplica } from "./substitute-replica";
import { isCourseFile, PERSISTER_FILE } from "./packages";
import { locateGoSubmission } from "./place";
import { recordedVersion, VERSION_FILE } from "./recorded-version";
import { GO_PROGRAMS, readGoRelease } from "./release";
import { GO_SYNTAX } from "./syntax";
import { selectGoFiles } from "./take";

export const go: Language<"go"> = {
  ...GO,
  course: { scope: "go-labs", title: "MIT's Go labs" },
  editionOf: courseEditionOf,

  place: locateGoSubmission,
  take(tree, folder) {
    const place = findGo(tree, folder);
    return place && selectGoFiles(tree, place);
  },
  isCourseFile,
  replacedIn(files) {
    const isRestored = files.some(({ name }) => name.endsWith(`/${PERSISTER_FILE}`));
    const persister = isRestored ? `, and the original methods of ${PERSISTER_FILE}` : "";
    const hasConfig = files.some((file) => file.name.endsWith("/config.go") && isCourseFile(file));
    const config = hasConfig
      ? " It runs its own tests in place of config.go, and keeps only the helpers that your code uses from it."
      : "";
    return `The grader uses its own labrpc and labgob${persister}, so changes to those have no effect.${config}`;
  },
  folderAround: findEnclosingModule,
  substituteReplicaAt: readSubstituteReplica,

  version: async () => (await toolchain()).version,
  versionFile: VERSION_FILE,
  recordedVersion,
  containerFeature: "ghcr.io/devcontainers/features/go:1",
  build: buildGo,
  gapIn: gapInProgram,
  identityOf: ({ go, leniencies, warnings = [] }: GoProgram) => [
    go.version,
    go.skeleton,
    leniencies,
    go.environment,
    ...warnings,
  ],
  control: GO_CONTROL_FILES,
  release: readGoRelease,
  releasePrograms: GO_PROGRAMS,

  load: (program: GoProgram) => new LoadedGo(program),
  // Events are slower in Go, and a program that polls has ten times as many events.
  cpuFactor: 12,
  eventWeight: 5,
  // One seed is enough, because each run of it is followed by many extra runs with injected faults (audits and walks).
  quickSeeds: 1,
  shrinkingShare: 0.25,
  // Explaining a trace needs many times its size in memory.
  traceMax: 16_000_000,
  hasThreads: true,

  syntax: GO_SYNTAX,
  reword: withGoWarnings,
  withOwnNames: withGoNames,
  spell: spelledInGo,
  doubt: GLOBAL_IDS_GAP,
  runawayCause:
    "a request that is retried forever, goroutines that keep starting each other, or a slice that only grows.",
  reminder: "This tester has no race detector, so also run your course's go test -race.",
};
