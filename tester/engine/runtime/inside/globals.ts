/**
 * Installs the globals that every realm has (docs/students/interface.md#globals), and removes all others. The compiler
 * adds those of ../node-modules/ to the programs that name them.
 *
 * `process`, `require` and `fetch` would give access to the host's state, files and network. `import()`, `eval` and
 * `new Function` would run code that the kit didn't compile. Shared memory, also through `WebAssembly`, could be used
 * to build a clock.
 */
import { construct, install, ProxyBuiltin, realm } from "./builtins";
import { installClone } from "./clone";
import { installConsole } from "./console";
import { installDate } from "./date/date";
import { installRandom } from "./random";
import { refuseOption } from "./options";
import { installLocale } from "./locale";
import { installStacks } from "./stack";
import { installTextEncoding } from "./text-encoding";
import { clearTimer, installHandles, queueMicrotask, setImmediate, setInterval, setTimeout } from "./timers";

/**
 * Built-ins that expose the host's clock, garbage collector, locale or threads, or that run code the kit didn't
 * compile.
 */
const REMOVED_GLOBALS = [
  "Atomics",
  "FinalizationRegistry",
  "Intl",
  "SharedArrayBuffer",
  "Temporal",
  "WeakRef",
  "WebAssembly",
  "eval",
];

function installTimers(): void {
  const timers = {
    setTimeout,
    setInterval,
    setImmediate,
    clearTimeout: clearTimer,
    clearInterval: clearTimer,
    clearImmediate: clearTimer,
    queueMicrotask,
  };
  for (const [name, value] of Object.entries(timers)) install(realm, name, value);
  installHandles();
}

/**
 * Replaces `ArrayBuffer` with a version that can't create resizable buffers. These reserve address space without using
 * memory. All servers share one finite address space, so one server could detect how much another had reserved.
 */
function installBuffers(): void {
  const { prototype } = ArrayBuffer;
  const fixed: ArrayBufferConstructor = new ProxyBuiltin(ArrayBuffer, {
    __proto__: null,
    construct(target, args, newTarget) {
      if (args.length > 1) refuseOption("ArrayBuffer", args[1], "maxByteLength");
      return construct(target, [args[0]], newTarget) as object;
    },
  } as ProxyHandler<ArrayBufferConstructor>);
  install(prototype, "constructor", fixed);
  install(realm, "ArrayBuffer", fixed);
}

export function installGlobals(): void {
  installStacks();
  installLocale(); // must run before Date is replaced and Intl is removed
  installDate();
  installRandom();
  installTimers();
  installConsole();
  installBuffers();
  installClone();
  installTextEncoding();
  for (const name of REMOVED_GLOBALS) Reflect.deleteProperty(globalThis, name);
  Reflect.deleteProperty(Date.prototype, "toTemporalInstant");
}
