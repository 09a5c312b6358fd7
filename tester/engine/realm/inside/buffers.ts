/**
 * Replaces `ArrayBuffer` with a version that can't create resizable buffers. These reserve address space without using
 * memory. All servers share one finite address space, so one server could detect how much another had reserved.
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
