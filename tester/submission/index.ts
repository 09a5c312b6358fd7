/** The entry of `submission/`: finding, reading and compiling the files that a student hands in. */
export { openArchive, openInnerArchive } from "./archive";
export { checksumOf, mismatchOf } from "./compiler/checksum";
export { compile, type Role } from "./compiler/compile";
export { engineLint } from "./compiler/engine-lint";
export { childrenOf, withInsertions, type Insertion } from "./compiler/insertions";
export { showProblem, type Compiled, type Problem } from "./compiler/problem";
export { stepCounts } from "./compiler/step-count";
export { versionDifference } from "./course-version";
export { pathOnDisk } from "./disk-name";
export {
  archiveEnding,
  foldName,
  isDocument,
  isDraft,
  isPortable,
  isReadableArchive,
  isSystemFile,
  isTestFile,
  isZip,
  showName,
  withoutArchiveEnding,
} from "./file-name";
export { FolderTree, isMachineError, openBytes } from "./folder-tree";
export { isGivenFile, isGivenLine } from "./given";
export { IMPORTABLE, lookupAmong, meantBy, ownPath, specifiersIn, withExactImports } from "./imports";
export { GO, LANGUAGES, type GoClass, type GoService, type LanguageId } from "./language-list";
export type { BuildRequest, CourseEdition, Language, Syntax, TestNeeds, ToolRunner } from "./language";
export {
  languageOf,
  languageOfFile,
  languageOfFiles,
  languageWithId,
  loadLanguages,
  studentsFiles,
  type ByLanguage,
} from "./languages";
export { asLent, asOwn, isLent, withLent, type LentReplica } from "./lent";
export { loadProgram } from "./load";
export { MemoryTree } from "./memory-tree";
export { placeOf } from "./place";
export { originalName, RestoredNames } from "./restored-names";
export { bytesIn, FILE_BYTES_MAX, sourceText, textAt } from "./source-text";
export { filesIn, languageIn, Sources } from "./sources";
export { surveyOf, type Survey } from "./survey";
export { isEntryFile, isMainFile, takeFiles, whyNotName } from "./take";
export { FILES_MAX, TOTAL_BYTES_MAX, type SourceLocation, type SubmittedFile, type Taken } from "./taken";
export { byName, Refusal, Unreadable, type Path, type Tree, type TreeItem } from "./tree";
export { DECLARATIONS } from "./type-check/declarations";
export { LIB_FILES } from "./type-check/lib";
export { findTypeErrors, optionsFor } from "./type-check/type-errors";
export { OWN_FOLDER, resolverFor } from "./type-check/type-host";
export { ZipTree } from "./zip-tree";
