/**
 * `node front.js 2a`, behind `make test-2a`: starts jest and the runs side by side. jest takes longer to start than the first
 * failure takes to find, so this process runs and prints. jest's tests ask it for their verdicts, and jest gives the exit code.
 */
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { constants, getPriority, setPriority } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { builtPath } from "../../base/outputs";
import { packagePath } from "../../base/packages";

/** The labs' settings, with modules that load neither the tester nor TypeScript. */
function settingsIn(kit: string): string {
  const settings = JSON.parse(readFileSync(join(kit, "labs", "jest.config.json"), "utf8")) as Record<string, object>;
  const replaced = (table: object, from: RegExp, to: string): object =>
    Object.fromEntries(
      Object.entries(table).map(([key, value]) => [key, from.test(String(value)) ? `<rootDir>/${to}` : value]),
    );
  return JSON.stringify({
    ...settings,
    rootDir: kit,
    moduleNameMapper: replaced(settings.moduleNameMapper, /\/lab\.js$/, builtPath("asking-lab.js")),
    transform: replaced(settings.transform, /^ts-jest$/, builtPath("lazy-ts-jest.js")),
    reporters: [`<rootDir>/${builtPath("asking-reporter.js")}`],
  });
}

const [name] = process.argv.slice(2);
const kit = kitRoot();
const program = [
  `--require=${join(kit, builtPath("cached-start.js"))}`,
  join(packagePath("jest", kit)!, "bin/jest.js"),
];
const options = [
  "--config",
  settingsIn(kit),
  "--watchman=false",
  "--runInBand",
  "--testPathPatterns",
  `./labs/${name}`,
];
// jest talks to no other machine, and reading extra certificates would take a third of its time.
const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };
const jest = spawn(process.execPath, [...program, ...options], {
  env,
  stdio: ["ignore", "inherit", "inherit", "pipe"],
});
// Nobody waits for jest before the last verdict. A much lower priority would stall it on a busy machine.
try {
  if (jest.pid !== undefined) setPriority(jest.pid, Math.min(getPriority() + 5, constants.priority.PRIORITY_LOW));
} catch {
  // A machine may forbid that. The first failure then comes a little later, and no verdict changes.
}

/* eslint-disable @typescript-eslint/no-require-imports -- jest starts while the tester loads */
require("../../load-course");
(require("./front-suites") as typeof import("./front-suites")).serve(jest, name);
