/**
 * Registers the languages besides TypeScript with the kit. Only entry points and load-course.ts import this file.
 *
 * It registers only a loader, so a run in TypeScript loads no code for Go.
 */
import { useLanguages } from "./submission/languages";

// oxlint-disable-next-line typescript/no-require-imports -- a language loads only when a command needs it
useLanguages({ go: () => (require("./go/index") as typeof import("./go/index")).go });
