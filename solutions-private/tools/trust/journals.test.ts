import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";
import { openJournals } from "./journals";

const KEYS = ["walks 0", "fixes 0", "wrong 0"];

test("a series loses its samples only if its own inputs change, or if it starts afresh", () =>
  inScratchFolder((folder) => {
    const plan = (fixes: string) => [
      { name: "walks", inputs: "same" },
      { name: "fixes", inputs: fixes },
      { name: "wrong", inputs: "same" },
    ];
    const first = openJournals(folder, plan("before"));
    for (const key of KEYS) first.add({ key, program: "terse", costMs: 1 });
    const second = openJournals(folder, plan("after"), (name) => name === "wrong");
    expect(KEYS.filter((key) => second.get(key))).toEqual(["walks 0"]);
  }));

test("samples of a campaign that still runs on older code don't count for the new code", () =>
  inScratchFolder((folder) => {
    const open = (inputs: string) => openJournals(folder, [{ name: "walks", inputs }]);
    const running = open("before");
    running.add({ key: "walks 0", program: "terse", costMs: 1 });
    open("after");
    running.add({ key: "walks 1", program: "terse", costMs: 1 });
    expect(["walks 0", "walks 1"].filter((key) => open("after").get(key))).toEqual([]);
    expect(open("before").get("walks 0")).toBeDefined();
  }));
