/** Shows on a terminal that Go is compiling packages, which takes long only while its cache is empty. */

/** `go -v` prints each package that it compiles on a line of its own. */
const PACKAGE_LINE = /^[\w./-]+\r?\n/gm;

/** A build with fewer packages than this is too quick to need a progress line. */
const PACKAGES_MIN = 5;

const CLEAR_LINE = "\r\x1b[K";

export function withoutPackageLines(printed: string): string {
  return printed.replace(PACKAGE_LINE, "");
}

export class BuildProgress {
  private printed = "";
  private isShown = false;

  /** @param what what the packages are for, such as `its standard library` */
  constructor(
    private readonly what: string,
    private readonly stream: Pick<NodeJS.WriteStream, "isTTY" | "write"> = process.stderr,
  ) {}

  /** Takes the next piece of the `go` command's standard error. */
  add(text: string): void {
    this.printed += text;
    const count = this.printed.match(PACKAGE_LINE)?.length ?? 0;
    if (count < PACKAGES_MIN || !this.stream.isTTY) return;
    this.isShown = true;
    this.stream.write(`${CLEAR_LINE}First build: Go is compiling ${this.what}, ${count} packages so far`);
  }

  clear(): void {
    if (this.isShown) this.stream.write(CLEAR_LINE);
  }
}
