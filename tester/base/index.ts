/** The entry of `base/`: errors, text for people, and files. */
export { Checkpoint } from "./checkpoint";
export { defer } from "./deferred";
export { isFile, isFolder, namesIn } from "./disk";
export { GAP_ADVICE, GivenUp, KitFault, KitGap, MachineFault, THROW_HIDDEN_ERRORS, throwsHiddenErrors } from "./fault";
export { firstFrom } from "./first-from";
export { fnv1a } from "./fnv1a";
export { groupBy, indexBy } from "./group-by";
export { Journal } from "./journal";
export { COURSE_KITS, kitRoot, projectRoot, SETTINGS_FILE } from "./kit-root";
export { readLines } from "./lines";
export { machineSentence, systemCode, unlessRefused, withFile } from "./machine-error";
export { makeFolder } from "./make-folder";
export { mistakeAt, mistakeIn } from "./mistake";
export { BUILT, builtPath, OUTPUTS, outputsOf, packagesFor, SITE, SITE_PARTS, type OutputName } from "./outputs";
export { packageFolder } from "./packages";
export { cpuMs } from "./platform/cpu-clock";
export { deflate } from "./platform/deflate";
export { endOfEvent } from "./platform/end-of-event";
export { writeTexts } from "./platform/files";
export { inScratchFolder } from "./platform/scratch-folder";
export { sha256 } from "./platform/sha256";
export { chooseStackWriters } from "./platform/stack-writer";
export { system, type System } from "./platform/system";
export { FileError, readFileUpTo, readTextFile, STANDARD_INPUT, textIn } from "./platform/text-file";
export { expandTilde, expandTildes } from "./platform/tilde";
export { utf8Bytes } from "./platform/utf8";
export { readAt, readPart } from "./read-part";
export { readFiles, readJson, readText, readTextOrEmpty, readUnixText } from "./read-text";
export { isWithin, realPath } from "./real-path";
export { sumBy } from "./sum";
export { abridge } from "./text/abridge";
export { base64Of, bytesOf } from "./text/base64";
export { ChangingText, type TextChange } from "./text/changing-text";
export { counted } from "./text/counted";
export { decodeInPieces, decodeText, withPlainLineEnds } from "./text/decode";
export { displayed, type Displayed } from "./text/displayed";
export { few } from "./text/few";
export { jsonFile, parsedJson } from "./text/json";
export {
  aligned,
  cutShown,
  dressed,
  fixed,
  HANGING,
  joined,
  line,
  linesOf,
  listed,
  padded,
  paragraph,
  shown,
  shownLine,
  shownLines,
  trimmed,
  type Shown,
} from "./text/shown";
export { parseStored } from "./text/stored";
export { typedText, writeTyped } from "./typed-path";
export { distance, isUsageError, nearest, UsageError } from "./usage-error";
export { writeWholeFile } from "./whole-file";
export { checkFree, SUMS, updateFolder, writeFolder, type FolderContents, type KeptFile } from "./written-folder";
