/** Base64 for code that also runs in a browser. The decoders throw on any text that the encoders wouldn't write. */
export { fromBase64, fromBase64url, toBase64, toBase64url } from "@exodus/bytes/base64.js";
