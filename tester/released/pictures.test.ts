/** The cluster view draws the traces that released versions wrote. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Trace } from "../engine/trace/trace";
import { RunAnimation } from "../report/cluster-view/run-animation";
import { computeMoment } from "../report/cluster-view/moment";
import { buildScene } from "../report/cluster-view/scene";

test.each(["0.1/trace-2a", "0.1/trace-2d", "0.1/trace-3b", "0.2/trace-3b"])(
  "%s is drawn with all its servers",
  (name) => {
    const animation = RunAnimation.of(
      Trace.parse(readFileSync(join(__dirname, "files", `${name}.jsonl`), "utf8")).events,
    );
    for (const width of [376, 630]) {
      const scene = buildScene(
        animation,
        computeMoment(animation, { place: animation.last, ms: animation.pace.endMs }),
        width,
      );
      expect(scene.layers.flat().filter(({ target }) => target?.kind === "server")).toHaveLength(animation.servers);
      expect(scene.layers.flat().filter(({ x, y }) => !(x >= 0 && x <= width && y >= 0 && y <= scene.height))).toEqual(
        [],
      );
    }
  },
);
