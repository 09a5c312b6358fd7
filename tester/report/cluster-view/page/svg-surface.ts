/**
 * Draws the cluster view's scenes into an SVG element. A scene is a list of sprites (keyed groups of shapes), and only
 * the sprites that have changed are updated.
 *
 * With SVG elements, servers, links and messages can be named buttons that work with a keyboard.
 */
import { shownLine } from "../../../base/text/shown";
import type { SpriteScene } from "../scene";
import { roundToTenth, type Shape, type Sprite, type SpriteTarget } from "../sprite";

/** A page may shrink the picture, but its text must stay readable. */
const SCALE_MIN = 0.8;

export function svgElement([tag, attributes, text]: Shape): SVGElement {
  const created = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) created.setAttribute(name, String(value));
  if (text !== undefined) created.append(tag === "text" || tag === "title" ? text : svgElement(["title", {}, text]));
  return created;
}

/** A sprite's element, and its contents in the previous scene. */
interface DrawnSprite {
  element: SVGElement;
  sprite: Sprite;
  signature: string;
  transform: string;
}

export class SvgSurface {
  readonly element = svgElement(["svg", { role: "group", "aria-label": "The cluster" }]);
  private readonly layers: SVGElement[] = [];
  private drawn = new Map<string, DrawnSprite>();
  private viewBox = "";

  /** @param isActive returns whether a target is clickable */
  constructor(private readonly isActive: (target: SpriteTarget) => boolean) {}

  draw({ width, height, layers }: SpriteScene): void {
    const viewBox = `0 0 ${width} ${Math.ceil(height)}`;
    if (viewBox !== this.viewBox) {
      this.viewBox = viewBox;
      this.element.setAttribute("viewBox", this.viewBox);
      this.element.style.minHeight = `${SCALE_MIN * height}px`;
    }
    const before = this.drawn;
    this.drawn = new Map();
    layers.forEach((sprites, i) => {
      const layer = (this.layers[i] ??= this.element.appendChild(svgElement(["g", {}])));
      for (const sprite of sprites) {
        const drawn = before.get(sprite.key) ?? {
          element: layer.appendChild(svgElement(["g", {}])),
          sprite,
          signature: "",
          transform: "",
        };
        before.delete(sprite.key);
        this.drawn.set(sprite.key, drawn);
        this.update(drawn, sprite);
      }
    });
    for (const { element } of before.values()) element.remove();
  }

  targetOf(event: Event): { target: SpriteTarget; element: SVGElement; label: string } | undefined {
    const element = (event.target as Element).closest<SVGElement>("[role=button]");
    const sprite = this.drawn.get(element?.dataset.key ?? "")?.sprite;
    return sprite?.target && { target: sprite.target, element: element!, label: shownLine(sprite.label ?? "") };
  }

  private update(drawn: DrawnSprite, sprite: Sprite): void {
    const { element } = drawn;
    const { key, x, y, className, shapes, spent, label, target } = sprite;
    drawn.sprite = sprite;
    const transform = `translate(${roundToTenth(x)} ${roundToTenth(y)})`;
    if (transform !== drawn.transform) {
      drawn.transform = transform;
      element.setAttribute("transform", transform);
    }
    if (spent !== undefined) element.style.strokeDashoffset = spent.toFixed(3);
    const isButton = target !== undefined && this.isActive(target);
    const signature = JSON.stringify([className, shapes, label, isButton]);
    if (signature === drawn.signature) return;
    drawn.signature = signature;
    element.dataset.key = key;
    element.setAttribute("class", className);
    element.setAttribute("role", isButton ? "button" : label === undefined ? "none" : "img");
    if (isButton) element.setAttribute("tabindex", "0");
    else element.removeAttribute("tabindex");
    const title: Shape[] = label === undefined ? [] : [["title", {}, shownLine(label)]];
    element.replaceChildren(...[...title, ...shapes].map(svgElement));
  }
}
