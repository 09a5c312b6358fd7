/** Whichever lab parts a handout has, its pages and its starter fit them. */
import { posix } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { labNames, labPart } from "../../course/registry";
import { buildRelease, type Release } from "../course-sources/release";
import { anchorOf } from "../handbook";
import { findMissingParts, collectReadings, generateReadme } from "./readings";
import { selectStarterFiles } from "./starter";

const everything = buildRelease(kitRoot());

/** These pages show failures, code and tests of particular labs, as examples. */
const EXAMPLES =
  /^docs\/students\/(go|live|own-tests|own-service-tests|playground|raft-in-typescript|reading-a-failure)\.md$/;

function releaseWith(labs: readonly string[]): Release {
  return { ...everything, labs: labNames().filter((lab) => labs.includes(lab)) };
}

/** Adds the lab parts that `raftlab handout` says are missing, until it names none. */
function completed(labs: readonly string[]): readonly string[] {
  const missing = findMissingParts(releaseWith(labs));
  return missing.length === 0 ? releaseWith(labs).labs : completed([...labs, ...missing]);
}

function pagesOf(release: Release): Map<string, string> {
  const readings = [...collectReadings(release)].map(([path, bytes]) => [path, String(bytes)] as const);
  return new Map([...readings, ["README.md", generateReadme(release)]]);
}

function deadLinksIn(pages: ReadonlyMap<string, string>, path: string): string[] {
  const links = [...pages.get(path)!.matchAll(/\]\((?!\w+:)([^)#\s]*)(?:#([^)\s]*))?\)/g)];
  return links.flatMap(([link, to, anchor]) => {
    const target = pages.get(to === "" ? path : posix.join(posix.dirname(path), to));
    const anchors = [...(target ?? "").matchAll(/^#+ (.*)$/gm)].map(([, heading]) => anchorOf(heading));
    return target !== undefined && (anchor === undefined || anchors.includes(anchor)) ? [] : `${path}: ${link}`;
  });
}

/** Returns the names of the labs and lab parts that a text sends students to. */
function labsNamedIn(text: string): string[] {
  const named = /\bLabs? ((?:PX|VR|\d)[\w-]*)|\b(?:make (?:test|watch|rehearse)-|labs\/)((?:px|vr|\d)[\w-]*)/g;
  return [...text.matchAll(named)].map(([, inProse, inCode]) => (inProse ?? inCode).toLowerCase());
}

const OTHERS = ["px", "vr"].flatMap((protocol) =>
  [[], ["3a"], ["3a", "3b"]].flatMap((services) => [
    [`${protocol}-1`, ...services],
    [`${protocol}-1`, `${protocol}-2`, ...services],
  ]),
);
const COMBINATIONS = [...labNames().map((lab) => [lab]), ...OTHERS, ["2a", "px-1", "3a"], ["px-1", "vr-1", "3a"]];

describe.each(COMBINATIONS.map((labs) => [labs.join(), labs] as const))("a handout of %s", (_, labs) => {
  test("has no dead link, and its README and its manual name only what it has", () => {
    const pages = pagesOf(releaseWith(labs));
    const paths = [...pages.keys()].filter((path) => path.endsWith(".md"));
    expect(paths.flatMap((path) => deadLinksIn(pages, path))).toEqual([]);
    const general = paths.filter((path) => !path.startsWith("labs/") && !EXAMPLES.test(path));
    const strays = general.flatMap((path) =>
      labsNamedIn(pages.get(path)!.replace(/```text[^]*?```/g, ""))
        .filter((name) => !labs.some((lab) => lab.startsWith(name)))
        .map((name) => `${path}: ${name}`),
    );
    expect(strays).toEqual([]);
  });

  test("needs only the lab parts that the command calls missing, and its starter has the files that they name", () => {
    const release = releaseWith(completed(labs));
    const pages = [...pagesOf(release)].filter(([path]) => /^(labs\/.*)?README\.md$/.test(path));
    // A page may say what comes later in its own lab or the next, as in "You will need this in Lab 2D".
    const isKnown = (name: string, path: string): boolean =>
      release.labs.some((lab) => lab.startsWith(name)) || (/^labs\/\d/.test(path) && `labs/${name}` > path);
    const starter = selectStarterFiles(release);
    const strays = pages.flatMap(([path, text]) =>
      [
        ...labsNamedIn(text).filter((name) => !isKnown(name, path)),
        ...(text.match(/starter\/[\w/.-]*\.ts/g) ?? []).filter((file) => !starter.includes(file)),
      ].map((name) => `${path}: ${name}`),
    );
    expect(strays).toEqual([]);
  });
});

describe.each([
  ["px", "Multi-Paxos"],
  ["vr", "Viewstamped Replication"],
])("a handout of %s with Lab 3", (protocol, title) => {
  const release = releaseWith([`${protocol}-1`, `${protocol}-2`, "3a", "3b"]);

  test("is complete, and has only that protocol's starter", () => {
    expect(findMissingParts(release)).toEqual([]);
    const own = ["client", "replica", "server"].map((name) => `starter/${protocol}/${name}.ts`);
    expect(selectStarterFiles(release).sort()).toEqual([...own, "starter/tsconfig.json"].sort());
  });

  test("names the protocol in its README and in the service's pages, and starts with it", () => {
    const readme = generateReadme(release);
    expect(readme).toContain(`you build ${title}, and a key/value service`);
    expect(readme).not.toContain("Raft");
    expect(/^\| \w+-?\w \| \[.*/m.exec(readme)![0]).toContain(`(labs/${protocol}-1/README.md): start here`);
    const services = release.labs.filter((lab) => labPart(lab).role === "kv");
    const text = services.map((lab) => pagesOf(release).get(`labs/${lab}/README.md`)).join();
    expect(text).toContain("`readonly replica`");
    expect(text.match(/\b(Raft\b(?! paper| in TypeScript)|raft\.\w+)/g)).toBeNull();
  });

  test("says that the grader needs the names of the starter's handlers", () => {
    expect(pagesOf(release).get("docs/students/interface.md")).toMatch(/keep the names of\s+the starter's handlers/);
  });

  test("shows no chart of Raft, and asks for a smaller state only if the log is saved", () => {
    const page = pagesOf(release).get("labs/3b/README.md")!;
    expect(page).not.toMatch(/chart|\.svg/);
    const sentences = page.replace(/\s+/g, " ").split(". ");
    const demands = sentences.filter((each) => /smaller|nears|approaches/.test(each));
    expect(demands).toEqual([expect.stringMatching(/^If .* log/), expect.stringMatching(/^If .* log/)]);
  });
});

test("a handout without the parts that its pages link to says so", () => {
  expect(findMissingParts(releaseWith(["px-1", "3a"]))).toEqual(["px-2"]);
  expect(findMissingParts(releaseWith(["2a", "2b", "3a"]))).toEqual(["2c"]);
});
