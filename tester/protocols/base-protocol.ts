/** Returns the name of a dialect's base protocol: `raft` for `raft-by-threes`. Any other name is returned unchanged. */
export function baseProtocolOf(protocol: string): string {
  return protocol.split("-")[0];
}
