/**
 * Draws a box around each replica group in the cluster view, with the group's name and the items (usually shards) that
 * it owns.
 */
import { groupIntoRanges } from "../../engine/trace/ranges";
import type { AnimatedGroup } from "./run-animation";
import type { GroupBox } from "./layout";
import { box, clipText, text, estimateTextWidth, type Shape, type Sprite } from "./sprite";

const PADDING_PX = 8;
const ITEM = { topPx: 25, heightPx: 16, widthMinPx: 6, widthMaxPx: 24, sizePx: 11, spareMinPx: 4 };

/** Returns a group's heading. If the group's items are numbered, it calls them shards: `G1 owns shards 0-3, 7`. */
export function describeGroup({ name, owns }: AnimatedGroup): string {
  if (owns === undefined) return name;
  if (owns.length === 0) return `${name} owns nothing`;
  if (!owns.every((each) => /^\d+$/.test(each))) return `${name} owns ${owns.join(", ")}`;
  const ranges = groupIntoRanges(owns.map(Number)).map((range) => range.join("-"));
  return `${name} owns ${owns.length === 1 ? "shard" : "shards"} ${ranges.join(", ")}`;
}

export function groupBoxSprites(boxes: readonly GroupBox[]): Sprite[] {
  const owned = boxes.flatMap(({ group }) => group.owns ?? []);
  const items = [...new Set(owned)].sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  return boxes.map(({ group, x, y, width, height }) => {
    const label = describeGroup(group);
    const innerPx = width - 2 * PADDING_PX;
    const shapes = [
      box("border", 0, 0, width, height, 8),
      text("heading", PADDING_PX, 14, clipText(label, 13, innerPx)),
      ...itemShapes(items, group.owns, innerPx),
    ];
    const covers = [{ x: 0, y: 0, width, height: ITEM.topPx + ITEM.heightPx }];
    return { key: `group ${group.name}`, x, y, className: "group", shapes, label, covers };
  });
}

/** Draws a cell for every item of the run, and fills those that the group owns. A longer label gets a wider cell. */
function itemShapes(items: readonly string[], owns: AnimatedGroup["owns"], width: number): Shape[] {
  const cellPx = Math.min(ITEM.widthMaxPx, width / items.length);
  if (owns === undefined || cellPx < ITEM.widthMinPx) return [];
  const sparePx = cellPx - estimateTextWidth(items.join(""), ITEM.sizePx) / items.length;
  const hasLabels = sparePx >= ITEM.spareMinPx;
  let right = PADDING_PX;
  return items.flatMap((item) => {
    const className = owns.includes(item) ? "item owned" : "item";
    const left = right;
    const itemPx = hasLabels ? estimateTextWidth(item, ITEM.sizePx) + sparePx : cellPx;
    right += itemPx;
    const cell = box(className, left, ITEM.topPx, itemPx - 1, ITEM.heightPx, 2);
    return hasLabels ? [cell, text(className, left + (itemPx - 1) / 2, ITEM.topPx + ITEM.heightPx / 2, item)] : [cell];
  });
}
