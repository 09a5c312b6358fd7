import { DOMParser } from "@xmldom/xmldom";
import { NASTY, findControlSequences } from "../../base/text/nasty.fixture";
import { renderAnimatedSvg } from "./animated-svg";
import { describeTurn } from "./captions";
import { RunAnimation } from "./run-animation";
import { Player, type PlayerStep } from "./player";
import { RunBuilder } from "./run.fixture";

/** A run with a cut link and a crash, each after 30 seconds of heartbeats. */
function quietRun(): { animation: RunAnimation; keyEvents: PlayerStep[] } {
  const run = new RunBuilder();
  run.idle(30);
  const cut = run.fault({ verb: "cut", link: [1, 2] });
  run.idle(30);
  const crash = run.add({ kind: "crash", server: 1, incarnation: 1, kept: 0, cut: 0 });
  const keyEvents: PlayerStep[] = [
    { place: cut, text: "the link is cut", kind: "cause" },
    { place: crash, text: "S1 crashes", kind: "violation" },
  ];
  return { animation: RunAnimation.of(run.events), keyEvents };
}

/** Plays until the player pauses, and returns the screen time that it took. */
function playedMs(player: Player, look: () => void): number {
  let ms = 0;
  for (; player.mode !== "paused"; ms += 50) {
    player.advance(50);
    look();
  }
  return ms;
}

const { animation, keyEvents } = quietRun();

test("playback skips idle periods and reports how much it skipped", () => {
  const player = new Player(animation);
  const skipped = new Set<number>();
  player.play("run");
  expect(playedMs(player, () => skipped.add(Math.round(player.skippedUs / 1e7)))).toBeLessThan(20_000);
  expect(animation.pace.endMs).toBeGreaterThan(600_000);
  expect([...skipped]).toEqual([0, 3]);
  expect(player.cursor.place).toBe(animation.last);
});

test("live playback shows whole rounds of an idle cluster and fast-forwards to changes", () => {
  const run = new RunBuilder();
  const player = new Player(RunAnimation.of(run.events));
  const tick = (): void => {
    player.animation.append(run.events.slice(player.animation.last + 1));
    player.advance(100);
  };
  player.play("live");
  let jumps = 0;
  for (let i = 0; i < 100; i++) {
    const before = player.cursor.ms;
    run.idle(0.1);
    tick();
    if (player.cursor.ms - before > 1_000) jumps++;
  }
  expect(jumps).toBeGreaterThan(0);
  expect(jumps).toBeLessThanOrEqual(5);
  const cut = run.fault({ verb: "disconnect", nodes: [0] });
  for (let i = 0; i < 45; i++) tick();
  expect(player.cursor.place).toBe(cut);
});

test("the player starts at the first key event, pauses at each and stops at the last", () => {
  const player = new Player(animation, keyEvents);
  const rests = new Set<number>();
  player.goToStep(1);
  player.play("key events");
  playedMs(player, () => {
    if (player.isStill) rests.add(player.cursor.place);
  });
  expect([...rests]).toEqual(keyEvents.map(({ place }) => place));
  expect(player.step).toBe(1);
});

test("a step back undoes a step forward, and each has a caption", () => {
  const player = new Player(animation);
  player.goTo(7);
  const captions = [1, 1, -1].map((direction) => {
    player.stepTurn(direction as 1 | -1);
    return describeTurn(animation, player.cursor.place);
  });
  const arrival = "S1 gets “heartbeat t1” from S0";
  expect(captions).toEqual([arrival, "S0 gets “success t1” from S1", arrival]);
});

describe("an animated SVG", () => {
  const parsed = (svg: string) => {
    const onError = (_: string, message: string): never => {
      throw new Error(message);
    };
    return new DOMParser({ onError }).parseFromString(svg, "image/svg+xml");
  };

  test("respects prefers-reduced-motion by showing the chosen step as a still image", () => {
    const { svg } = renderAnimatedSvg(animation, { title: "A run", keyEvents, still: 0 });
    const [still, moving] = svg.split("@media (prefers-reduced-motion:no-preference)");
    expect(still).not.toContain("animation");
    expect(moving).toMatch(/@keyframes m\d+\{[\d.]+%\{transform:translate/);
    const visible = [...parsed(svg).getElementsByTagName("g")].filter((each) => !each.hasAttribute("visibility"));
    const words = visible.map(({ textContent }) => textContent).join(" ");
    expect(words).toContain("▲ Causethe link is cut");
    expect(words).not.toContain("S1 crashes");
  });

  test("ends at the requested event", () => {
    expect(renderAnimatedSvg(animation, { title: "A run", until: keyEvents[0].place }).reached).toBe(
      keyEvents[0].place,
    );
  });

  test.each([NASTY.join(" "), "<a>&\u001b", "\ud800\uffff"])("escapes special characters (case %#)", (text) => {
    const run = new RunBuilder();
    run.add({ kind: "invoke", server: 3, operation: 1, op: text, key: text });
    run.call(0, 1, text, text, text);
    const place = run.add({ kind: "apply", server: 0, index: 1, command: text });
    const document = parsed(
      renderAnimatedSvg(RunAnimation.of(run.events), { title: text, keyEvents: [{ place, text, kind: "cause" }] }).svg,
    );
    const elements = [...document.getElementsByTagName("*")];
    const known = ["svg", "title", "desc", "style", "g", "rect", "circle", "path", "text"];
    expect(elements.filter(({ tagName }) => !known.includes(tagName))).toEqual([]);
    const texts = elements.filter(({ tagName }) => /text|title|desc/.test(tagName));
    expect(texts.flatMap(({ textContent }) => findControlSequences(textContent!, { isMarkup: true }))).toEqual([]);
  });
});
