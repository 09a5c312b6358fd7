/** A temporary copy of the kit, without solutions-private, in which a test may change and run everything. */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";

const LEFT_OUT = ["node_modules", ".git", ".raftlab", "solutions-private"];

export class KitCopy {
  readonly root = mkdtempSync(join(tmpdir(), "kit-"));

  constructor() {
    const from = kitRoot();
    for (const name of readdirSync(from)) {
      if (!LEFT_OUT.includes(name)) cpSync(join(from, name), join(this.root, name), { recursive: true });
    }
    // Links to each package: npm and make may write here, and the kit's own folder stays as it is.
    const packages = join(this.root, "node_modules");
    mkdirSync(packages);
    for (const name of readdirSync(join(from, "node_modules"))) {
      symlinkSync(join(from, "node_modules", name), join(packages, name));
    }
  }

  /** Takes over what the kit's own folder has built, as if `make build` had been run here. */
  takeBuild(): void {
    const own = readdirSync(join(kitRoot(), ".raftlab")).filter((name) => /\.(js|css)$|^hashes\.json$/.test(name));
    mkdirSync(join(this.root, ".raftlab"));
    for (const name of own) cpSync(join(kitRoot(), ".raftlab", name), join(this.root, ".raftlab", name));
    rmSync(join(this.root, "node_modules", ".raftlab-installed"), { force: true });
    writeFileSync(join(this.root, "node_modules", ".raftlab-installed"), "");
    writeFileSync(join(this.root, ".raftlab", "built"), "");
  }

  remove(): void {
    rmSync(this.root, { recursive: true });
  }
}
