import { Links } from "./links";

/** Returns the closed one-way links among three servers, as `from>to`. */
function listClosed(links: Links, size = 3): string[] {
  const nodes = Array.from({ length: size }, (_, node) => node);
  return nodes.flatMap((a) => nodes.filter((b) => !links.isOpen(a, b)).map((b) => `${a}>${b}`));
}

test("all links start open", () => {
  expect(listClosed(new Links())).toEqual([]);
});

test("disconnect closes both directions of all of a server's links but the loopback; reconnect opens them", () => {
  const links = new Links();
  links.apply({ verb: "disconnect", nodes: [1] });
  expect(listClosed(links)).toEqual(["0>1", "1>0", "1>2", "2>1"]);
  links.apply({ verb: "reconnect", nodes: [1] });
  expect(listClosed(links)).toEqual([]);
});

test("a cut closes one direction of one link, and restoring the link reopens it", () => {
  const links = new Links();
  links.apply({ verb: "cut", link: [0, 2] });
  links.apply({ verb: "cut", link: [1, 1] });
  expect(listClosed(links)).toEqual(["0>2"]);
  links.apply({ verb: "mend", link: [2, 0] });
  expect(listClosed(links)).toEqual(["0>2"]);
  links.apply({ verb: "mend", link: [0, 2] });
  expect(listClosed(links)).toEqual([]);
});

test("a partition cuts links between groups, spares ungrouped nodes and replaces the previous partition", () => {
  const links = new Links();
  links.apply({ verb: "partition", sides: [[0], [1]] });
  expect(listClosed(links)).toEqual(["0>1", "1>0"]);
  links.apply({ verb: "partition", sides: [[0, 1], [2]] });
  expect(listClosed(links)).toEqual(["0>2", "1>2", "2>0", "2>1"]);
});

test("the three kinds of cut overlap and are undone separately, and heal opens every link", () => {
  const links = new Links();
  links.apply({ verb: "cut", link: [0, 1] });
  links.apply({ verb: "partition", sides: [[0, 1], [2]] });
  links.apply({ verb: "disconnect", nodes: [0] });
  links.apply({ verb: "reconnect", nodes: [0] });
  expect(listClosed(links)).toEqual(["0>1", "0>2", "1>2", "2>0", "2>1"]);
  links.apply({ verb: "disconnect", nodes: [0] });
  links.apply({ verb: "heal" });
  expect(listClosed(links)).toEqual([]);
});

test("a copy starts with the same cuts, and changes independently", () => {
  const links = new Links();
  links.apply({ verb: "cut", link: [0, 1] });
  links.apply({ verb: "partition", sides: [[1], [2]] });
  links.apply({ verb: "disconnect", nodes: [3] });
  const copy = links.copy();
  const before = listClosed(links, 4);
  links.apply({ verb: "heal" });
  expect(listClosed(copy, 4)).toEqual(before);
});
