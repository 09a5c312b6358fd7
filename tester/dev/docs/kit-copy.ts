/** A temporary copy of the kit, without solutions-private, in which a test may change or run anything. */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { markBuilt, sourceState } from "../../build/build-stamp.cjs";

const EXCLUDED = ["node_modules", ".git", ".raftlab", "solutions-private"];

export class KitCopy {
  readonly root = mkdtempSync(join(tmpdir(), "kit-"));

  constructor() {
    const from = kitRoot();
    for (const name of readdirSync(from)) {
      if (!EXCLUDED.includes(name)) cpSync(join(from, name), join(this.root, name), { recursive: true });
    }
    // Link each package separately, so that npm and make can write here without changing the kit's own node_modules.
    const packages = join(this.root, "node_modules");
    mkdirSync(packages);
    for (const name of readdirSync(join(from, "node_modules"))) {
      symlinkSync(join(from, "node_modules", name), join(packages, name));
    }
  }

  /** Copies the kit's built files, as if `make build` had run in this copy. */
  copyBuild(): void {
    const own = readdirSync(join(kitRoot(), ".raftlab")).filter((name) => /\.(js|css)$|^hashes\.json$/.test(name));
    mkdirSync(join(this.root, ".raftlab"));
    for (const name of own) cpSync(join(kitRoot(), ".raftlab", name), join(this.root, ".raftlab", name));
    rmSync(join(this.root, "node_modules", ".raftlab-installed"), { force: true });
    writeFileSync(join(this.root, "node_modules", ".raftlab-installed"), "");
    markBuilt(this.root, sourceState(this.root));
  }

  remove(): void {
    rmSync(this.root, { recursive: true });
  }
}
