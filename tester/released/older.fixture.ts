/** Tells the releases that need an upgrade from the kit's own, whose samples a release commit already has. */
import { kitIdentity } from "../run/kit-identity";

export function isOlder(release: string): boolean {
  return !kitIdentity().version.startsWith(`${release}.`);
}
