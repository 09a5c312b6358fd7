/**
 * Returns the protocol of which a dialect (a variant with one changed rule) is a variant: `raft` for `raft-by-threes`.
 * Any other name is returned unchanged.
 */
export function baseProtocolOf(protocol: string): string {
  return protocol.split("-")[0];
}
