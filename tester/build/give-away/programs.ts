/** Puts together the programs that a student could submit, if she only copied published files into her starter. */
import { existsSync } from "node:fs";
import { join, posix } from "node:path";
import { unique } from "../../base/lists";
import { kitRoot } from "../../base/kit-root";
import type { FolderContents } from "../../base/written-folder";
import { defaultProtocol, labNames, labPart, protocolOfLab, runsOnAnyReplica } from "../../course/registry";
import { roleInterface } from "../../course/roles";
import { entriesOf } from "../../engine/runtime/entries";
import { interfaceOf } from "../../run/gate/compile";
import { languageOfFile } from "../../submission/languages";
import type { Role } from "../../submission/compiler/compile";
import { importsOf } from "../sources";
import type { Source } from "./sources";

/** The lab parts that test one program, and the starter files that they load it from. */
interface Target {
  protocol: string;
  role: Role;
  labs: string[];
  /** The protocol's folder in starter/. */
  folder: string;
  entries: string[];
}

export interface PublishedProgram extends Target {
  /** The published file to name if it passes a test. */
  origin: string;
  /** The files, by their paths in a handout. */
  files: FolderContents;
}

function listTargets(): Target[] {
  return unique(labNames().map(protocolOfLab)).flatMap((protocol) => {
    const folder = existsSync(join(kitRoot(), "starter", protocol)) ? `starter/${protocol}` : "starter";
    const hasOwnStarter = folder !== "starter" || protocol === defaultProtocol();
    const fitting = labNames().filter(
      (lab) => protocolOfLab(lab) === protocol || (hasOwnStarter && runsOnAnyReplica(lab)),
    );
    return [...Map.groupBy(fitting, (lab) => labPart(lab).role)].map(([role, labs]) => {
      const entries = entriesOf(roleInterface(role), interfaceOf(protocol).replica).map((file) => `${folder}/${file}`);
      return { protocol, role, labs, folder, entries };
    });
  });
}

/** Returns these files and what they import. The others stay out, because a second version would get it refused. */
export function selectImported(files: FolderContents, entries: readonly string[]): FolderContents {
  const reached = new Map(entries.filter((path) => files.has(path)).map((path) => [path, files.get(path)!]));
  for (const [importer, bytes] of reached)
    for (const imported of importsOf(bytes.toString("utf8")).filter((name) => name.startsWith("."))) {
      const stem = posix.join(posix.dirname(importer), imported);
      const path = [stem, `${stem.replace(/\.js$/, "")}.ts`, `${stem}/index.ts`].find((each) => files.has(each));
      if (path !== undefined) reached.set(path, files.get(path)!);
    }
  return reached;
}

/** Returns the programs in a starter that use one of the files that `originOf` gives a name. */
export function listPrograms(
  starter: FolderContents,
  originOf: (path: string) => string | undefined,
): PublishedProgram[] {
  return listTargets().flatMap((target) => {
    const files = selectImported(starter, target.entries);
    const origin = [...files.keys()].map(originOf).find((each) => each !== undefined);
    return origin === undefined ? [] : [{ ...target, origin, files }];
  });
}

/** Returns the sources in the folder of `source` and below it, as if that were the folder `to`. */
function moveFolder(source: Source, sources: readonly Source[], to: string): [string, Buffer][] {
  const from = posix.join(posix.dirname(source.path), "/").replace(/^\.\/$/, "");
  return sources
    .filter(({ path, isExcerpt }) => !isExcerpt && path.startsWith(from))
    .map(({ path, bytes }) => [posix.join(to, path.slice(from.length)), bytes]);
}

/** Returns the programs in which a copy, with the files beside it, takes the place of the starter file `original`. */
export function listProgramsWith(
  copy: Source,
  original: string,
  sources: readonly Source[],
  starter: FolderContents,
): PublishedProgram[] {
  const files = new Map([...starter, ...moveFolder(copy, sources, posix.dirname(original)), [original, copy.bytes]]);
  return listPrograms(files, (path) => (path === original ? copy.path : undefined));
}

/** Returns the program whose main file this is, if it is a Raft in another language. */
export function listProgramsInOtherLanguage(main: Source, sources: readonly Source[]): PublishedProgram[] {
  const language = posix.parse(main.path).name === "raft" ? languageOfFile(main.path) : undefined;
  if (language === undefined) return [];
  const files = new Map(moveFolder(main, sources, "starter").filter(([path]) => languageOfFile(path) === language));
  return listTargets()
    .filter(({ protocol, role }) => protocol === defaultProtocol() && role === "raft")
    .map((target) => ({ ...target, origin: main.path, files }));
}
