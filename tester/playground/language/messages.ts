/** The messages between the page and the TypeScript worker: calls to {@link Language}'s methods, and their results. */
import type { Declarations } from "./declarations";
import type { Language, Submission } from "./language";

type Methods = Pick<Language, "offers" | "meaningOfOffer" | "meaning" | "problems" | "errors">;
export type Method = keyof Methods;
export type Arguments<M extends Method> = Parameters<Methods[M]>;
export type Answer<M extends Method> = ReturnType<Methods[M]>;

export type ToLanguage =
  /** Sent once, before any request. */
  | { kind: "load"; declarations: Declarations }
  /** A request. `written` is the current version of the submission. */
  | { kind: "ask"; id: number; written: Submission; method: Method; given: Arguments<Method> };

/** A reply. It has `error` if the compiler itself crashed. */
export type FromLanguage = { id: number; answer: Answer<Method> } | { id: number; error: string };
