import { layOutGrid } from "./page/grid";

test.each([20, 60, 600])("a class of %d fits the width of a phone, even with every lab", (rows) => {
  for (const columns of [15, 130, 300]) {
    const { leftPx, widthPx } = layOutGrid("whole", { widthPx: 350, heightPx: 640 }, rows, columns);
    expect(leftPx + columns * widthPx).toBeLessThanOrEqual(350);
  }
});
