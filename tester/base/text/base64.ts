/** Base64 for code that also runs in a browser. The decoders throw on any text that the encoders wouldn't write. */
// @ts-expect-error -- the package is an ES module, which esbuild turns into CommonJS with this file
export { fromBase64, fromBase64url, toBase64, toBase64url } from "@exodus/bytes/base64.js";
