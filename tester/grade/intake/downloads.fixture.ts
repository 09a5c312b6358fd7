/** For tests: builds a download from a known truth. Each attempt's main file has a text of its own. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gzipSync } from "node:zlib";
import * as fc from "fast-check";
import { zipSync } from "fflate";
import { createTar } from "nanotar";

export type DownloadFiles = Record<string, string | Uint8Array>;

export function zipOf(files: DownloadFiles): Uint8Array {
  return zipSync(
    Object.fromEntries(Object.entries(files).map(([name, data]) => [name, new Uint8Array(Buffer.from(data))])),
    { level: 0 },
  );
}

function tarOf(files: DownloadFiles): Uint8Array {
  return createTar(Object.entries(files).map(([name, data]) => ({ name, data })));
}

function prefixNames(start: string, files: DownloadFiles): DownloadFiles {
  return Object.fromEntries(Object.entries(files).map(([name, data]) => [start + name, data]));
}

/** Writes the files. On Linux, their names are in Latin-1. */
export function write(folder: string, files: DownloadFiles): void {
  const encoding = process.platform === "linux" ? "latin1" : "utf8";
  const pathOf = (name: string): Buffer => Buffer.concat([Buffer.from(join(folder, "/")), Buffer.from(name, encoding)]);
  for (const [name, data] of Object.entries(files)) {
    mkdirSync(pathOf(dirname(name)), { recursive: true });
    writeFileSync(pathOf(name), data);
  }
}

/** Ways to upload code that leave no doubt. */
const CLEAR = {
  loose: (code) => code,
  withReport: (code) => ({ ...code, "Lösung.pdf": "%PDF", "logs.zip": zipOf({ "run.log": "ok" }) }),
  zip: (code) => ({ "lab.zip": zipOf(code) }),
  mac: (code) => ({ "lab.zip": zipOf({ ...prefixNames("lab/", code), ...prefixNames("__MACOSX/lab/._", code) }) }),
  besideDocs: (code) => ({ "Lab 2.ZIP": zipOf({ ...prefixNames("src/", code), "docs/design.txt": "How" }) }),
  deep: (code) => ({ "Übung.tgz": gzipSync(tarOf(prefixNames("home/jürgen/uni/ds/lab/src/", code))) }),
  tar: (code) => ({ "lab.tar": tarOf(prefixNames("./", code)) }),
  renamed: (code) => ({ "lab.zip": gzipSync(tarOf(code)) }),
  nested: (code) => ({ "all.zip": zipOf({ "code.tar.gz": gzipSync(tarOf(code)), "report.pdf": "%PDF" }) }),
} satisfies Record<string, (code: DownloadFiles) => DownloadFiles>;

const UNCLEAR = {
  rar: () => ({ "lab.rar": "Rar!" }),
  innerSevenZip: () => ({ "lab.zip": zipOf({ "lab.7z": "7z" }) }),
  cutZip: (code) => ({ "lab.zip": zipOf(code).subarray(0, 60) }),
  cutTar: (code) => ({ "lab.tar.gz": gzipSync(tarOf(code)).subarray(0, 60) }),
  twoArchives: (code) => ({ "lab.zip": zipOf({ "a.zip": zipOf({ "raft.ts": "// other" }), "b.zip": zipOf(code) }) }),
  ownName: (code) => prefixNames("my", code),
} satisfies Record<string, (code: DownloadFiles) => DownloadFiles>;

const UPLOADS: Record<string, (code: DownloadFiles) => DownloadFiles> = { ...CLEAR, ...UNCLEAR };

const PEOPLE = ["Ines Varga", "Omar Tell", "Jürgen Roth", "Pia Lund"].map((name, i) => ({
  name,
  id: `700${i}`,
  login: ["ines", "o_tell", "jr3", "pia-l"][i],
}));

type SamplePerson = (typeof PEOPLE)[number];

/** Each gives the start of the path of a person's file `i` in attempt `n`. */
const PLATFORMS = {
  canvas: ({ name, id }, n, i) =>
    `${name.toLowerCase().split(" ").reverse().join("")}_5${id}_${99_990 + 100 * (Number(id) - 7000) + 10 * n + i}_`,
  blackboard: ({ login }, n) => `Lab 2_${login}_attempt_2026-12-0${n + 1}-10-00-00_`,
  brightspace: ({ name, id }, n) =>
    `4${id}-88 - ${name} - ${["Nov 30, 2026 1159 PM", "Dec 1, 2026 1205 AM", "Dec 1, 2026 905 AM", "Dec 1, 2026 105 PM"][n]}/`,
  gradescope: ({ id }, n) => `submission_${id}${n}/`,
  moodle: ({ name, id }) => `${name}_4${id}_assignsubmission_file/`,
  flatMoodle: ({ name, id }) => `${name}_4${id}_assignsubmission_file_`,
  classroom: ({ login }) => `raft-labs-${login}/`,
  ownNames: ({ id, login }) => `lab_2_${id}_${login}/`,
} satisfies Record<string, (person: SamplePerson, n: number, i: number) => string>;

const WITH_HISTORY = ["canvas", "blackboard", "brightspace", "gradescope"];

const anyAttempt = fc.record({
  upload: fc.oneof(
    { weight: 6, arbitrary: fc.constantFrom(...Object.keys(CLEAR)) },
    fc.constantFrom(...Object.keys(UNCLEAR)),
  ),
  name: fc.constantFrom("raft.*", "Raft.*", "raft (1).*", "raft-1.*", "raft.*.txt"),
});

export const anyTruth = fc.record({
  platform: fc.constantFrom(...(Object.keys(PLATFORMS) as (keyof typeof PLATFORMS)[])),
  strays: fc.subarray([".DS_Store", "__MACOSX/._x", "index.html", "roster.csv"]),
  authors: fc.array(
    fc.record({
      attempts: fc.array(anyAttempt, { maxLength: 3 }),
      language: fc.constantFrom("ts", "go"),
      hasPartner: fc.boolean(),
      /** A later attempt that is only a report or, in GitHub Classroom, a second repository for the last attempt. */
      hasSequel: fc.boolean(),
    }),
    { minLength: 2, maxLength: PEOPLE.length },
  ),
});

export type Truth = typeof anyTruth extends fc.Arbitrary<infer T> ? T : never;

interface Owed {
  logins: string[];
  /** The text of the newest attempt's main file, if there is an attempt. */
  text: string | undefined;
  isClear: boolean;
}

function metadataOf({ name, id, login }: SamplePerson, n: number): string {
  return `submission_${id}${n}:\n  :submitters:\n  - :name: ${name}\n    :sid: '${id}'\n    :email: ${login}\n  :created_at: 2026-12-0${n + 1} 10:00:00 Z\n`;
}

export function downloadOf({ platform, strays, authors }: Truth): {
  files: DownloadFiles;
  roster: string;
  owed: Owed[];
} {
  const files: DownloadFiles = Object.fromEntries(strays.map((name) => [name, "x"]));
  const roster = ["name,id,login,team"];
  const metadata = [] as string[];
  const hasHistory = WITH_HISTORY.includes(platform);
  const owed = authors.map(({ attempts: all, language, hasPartner, hasSequel }, at): Owed => {
    const person = PEOPLE[at];
    const team = hasPartner ? [person, { name: "", id: `800${at}`, login: `partner${at}` }] : [person];
    roster.push(...team.map(({ name, id, login }) => [name, id, login, hasPartner ? `herons${at}` : ""].join()));
    const isTwice = platform === "classroom" && hasSequel && all.length > 1;
    const attempts = hasHistory ? all : all.slice(isTwice ? -2 : -1);
    const texts = attempts.map(
      (_, n) => `${language === "go" ? "package raft\nfunc Make()" : "export class Raft"} {} // ${person.id} ${n}`,
    );
    const uploads = attempts.map(({ upload, name }, n) => UPLOADS[upload]({ [name.replace("*", language)]: texts[n] }));
    if (hasHistory && hasSequel && uploads.length > 0) uploads.push({ "report.pdf": "%PDF" });
    for (const [n, upload] of uploads.entries()) {
      const account = isTwice && n === 1 ? { ...person, login: `${person.login}-1` } : person;
      Object.entries(upload).forEach(([name, data], i) => (files[PLATFORMS[platform](account, n, i) + name] = data));
      if (platform === "gradescope") metadata.push(metadataOf(person, n));
    }
    const isClear = !isTwice && attempts.slice(-1).every(({ upload }) => upload in CLEAR);
    return { logins: team.map(({ login }) => login), text: texts.at(-1), isClear };
  });
  if (metadata.length > 0) files["submission_metadata.yml"] = metadata.join("");
  return { files, roster: roster.join("\n"), owed };
}
