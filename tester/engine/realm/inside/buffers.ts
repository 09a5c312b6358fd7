/**
 * `ArrayBuffer` without buffers that can grow. Each of those sets aside all the addresses that it may ever need, at no cost,
 * and the addresses of a process end at some point: one server could tell what another one has set aside.
 */
import { construct, install, ProxyBuiltin, realm } from "./builtins";

export function installBuffers(): void {
  const { prototype } = ArrayBuffer;
  const fixed: ArrayBufferConstructor = new ProxyBuiltin(ArrayBuffer, {
    __proto__: null,
    construct: (target, args, newTarget) => construct(target, [args[0]], newTarget) as object,
  } as ProxyHandler<ArrayBufferConstructor>);
  install(prototype, "constructor", fixed);
  install(realm, "ArrayBuffer", fixed);
}
