/** Collects the license texts of the packages that are bundled into the built files. */
import type { Plugin } from "esbuild";
import { readdirSync } from "node:fs";
import { resolve } from "node:path";
import { readUnixText } from "../base/read-text";

export const LICENSES = "THIRD-PARTY-LICENSES.txt";

const LICENSE_FILE = /^(licen[cs]e|copying|notice|third-?party)/i;

/** Matches esbuild's namespace prefix, which marks an input that isn't a real file. */
const NO_FILE = /^[\w()-]{2,}:/;

const HEAD = "These files contain code from the following packages. raftlab's own license is in the file LICENSE.\n";

/** Matches the start of a package's section in the license file. */
const SECTION = /(?=\n={80}\n.+\n={80}\n)/;

interface LicensedPackage {
  name: string;
  version: string;
  license?: string;
  author?: string | { name: string };
}

function textAt(...path: string[]): string {
  return readUnixText(...path).trim();
}

export function licenseSection(title: string, text: string): string {
  const rule = "=".repeat(80);
  return `\n${rule}\n${title}\n${rule}\n\n${text.trim()}\n`;
}

export class Licenses {
  private readonly folders = new Set<string>();

  readonly plugin: Plugin = {
    name: "licenses",
    setup: (build) => {
      build.initialOptions.metafile = true;
      build.onEnd(({ metafile }) => {
        const paths = Object.keys(metafile?.inputs ?? {}).filter((path) => !NO_FILE.test(path));
        for (const path of paths) this.add(resolve(this.kit, path));
      });
    },
  };

  constructor(private readonly kit: string) {}

  /**
   * Records the package that contains this file. Ignores the kit's own files, even if the kit is installed in a
   * node_modules.
   */
  add(file: string): void {
    const [, folder] = /^(.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+)[\\/]/.exec(file) ?? [];
    if (folder !== undefined && !resolve(this.kit).startsWith(folder)) this.folders.add(folder);
  }

  /**
   * Returns the license file's text. `earlier` is the license text of previously built files, whose sections are merged
   * in.
   */
  text(earlier = HEAD): string {
    const own = [...this.folders].map((folder) => this.sectionOf(folder));
    return HEAD + [...new Set([...earlier.split(SECTION).slice(1), ...own])].sort().join("");
  }

  private sectionOf(folder: string): string {
    const manifest = JSON.parse(textAt(folder, "package.json")) as LicensedPackage;
    const files = readdirSync(folder, { withFileTypes: true }).filter((each) => each.isFile());
    const names = files.map(({ name }) => name).filter((name) => LICENSE_FILE.test(name));
    const texts = names.sort().map((name) => textAt(folder, name));
    return licenseSection(
      `${manifest.name} ${manifest.version}`,
      texts.join("\n\n") || this.describeDeclared(manifest),
    );
  }

  /**
   * Returns the license text for a package without a license file. For MIT, it copies the terms from the kit's own
   * license.
   */
  private describeDeclared({ license = "none", author }: LicensedPackage): string {
    const name = typeof author === "object" ? author.name : author;
    const facts = `The package has no license file. It declares this license: ${license}.${name ? ` Its author is ${name}.` : ""}`;
    const terms = license === "MIT" ? /Permission is[^]*/.exec(textAt(this.kit, "LICENSE"))![0] : "";
    return `${facts}\n\n${terms}`;
  }
}
