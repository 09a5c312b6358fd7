/** jest's global setup for the kit's own suites. They and their commands inherit these environment variables. */
import { tmpdir } from "node:os";
import { join } from "node:path";
import { THROW_HIDDEN_ERRORS } from "../base/fault";

export default function beforeSuites(): void {
  process.env[THROW_HIDDEN_ERRORS] = "1";
  // Otherwise a replay in one suite would change what `raftlab test` shows in another.
  process.env.RAFTLAB_SKIP_KEPT_RUNS = "1";
  // Public seeds make a grading repeatable, and keep it from creating a salt in the checkout.
  process.env.RAFTLAB_SALT = "none";
  // Each new course leaves a spare copy of its salt here.
  process.env.XDG_DATA_HOME = join(tmpdir(), `raftlab-suites-${process.getuid?.()}`);
  // The tests use only loopback, and loading extra certificates would add 150 ms to every process that they start.
  delete process.env.NODE_EXTRA_CA_CERTS;
  // Some tests run make, which must not act as a sub-make of the one that started jest.
  delete process.env.MAKEFLAGS;
  delete process.env.MAKELEVEL;
  // An npm command that fails in a test must say why, also under `npm run --silent`.
  delete process.env.npm_config_loglevel;
  // By default, esbuild collects garbage too often.
  process.env.GOGC ??= "400";
}
