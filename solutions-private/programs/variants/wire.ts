/** Correct Rafts whose messages differ from the reference's: wire styles, alone and combined with other variants. */
import type { Variant } from "../change";
import { inStyle, type Style } from "../styles/style";
import { wireStyles } from "../styles/wire";
import { variants } from "./variants";

function styleNamed(name: string): Style {
  return wireStyles.find((style) => style.name === name)!;
}

const figure2 = variants.find(({ name }) => name === "figure-2-next-index")!;

export const wireVariants: readonly Variant[] = [
  ...["one-way-messages", "heartbeat-rpc", "counts-from-0", "ids-as-text"].map(styleNamed),
  {
    ...inStyle(figure2, styleNamed("one-way-messages")),
    name: "one-way-figure-2",
    way: "Replies are separate calls, and only they move nextIndex.",
  },
];
