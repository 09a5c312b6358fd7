import { enrollClass } from "./canvas/class.fixture";
import { CanvasStandIn } from "./canvas/stand-in.fixture";
import { Connection, Outage } from "./connection";
import { recognizeAddress, withService } from "./open-service";
import { serve, type Answer, type Server } from "./server.fixture";
import { download, resultsOf, scratchFolders, TOKEN, upload } from "./session.fixture";

const newFolder = scratchFolders();
let canvas: CanvasStandIn;
let stranger: Server;

beforeEach(async () => {
  canvas = await new CanvasStandIn(TOKEN).start();
  enrollClass(canvas, 4, () => ({ "raft.ts": "" }));
  stranger = await serve(() => ({ json: [] }));
});
afterEach(() => Promise.all([canvas.stop(), stranger.close()]));

function hasSeenToken({ log }: Server): boolean {
  return log.some(({ url, headers, body }) =>
    [url.href, JSON.stringify(headers), body.toString()].join().includes(TOKEN.slice(2)),
  );
}

test.each([
  ["https://c.example/courses/12/assignments/34/submissions/56", "https://c.example/courses/12/assignments/34"],
  ["https://c.example/courses/12/assignments/34?module_item_id=5#x", "https://c.example/courses/12/assignments/34"],
  [
    "https://c.example/courses/12/gradebook/speed_grader?assignment_id=34",
    "https://c.example/courses/12/assignments/34",
  ],
  [
    "https://me:pw@m.example/lms/mod/assign/view.php?action=grading&id=5",
    "https://m.example/lms/mod/assign/view.php?id=5",
  ],
])("%s is an assignment's address", (typed, usual) => {
  expect(recognizeAddress(typed).address.href).toBe(usual);
});

test.each(["class", "https://c.example/courses/12", "https://m.example/course/view.php?id=5"])(
  "%s is none",
  (typed) => {
    expect(() => recognizeAddress(typed)).toThrow("isn't the address of an assignment");
  },
);

test("an empty reply may be marked as gzip", async () => {
  const server = await serve(() => ({
    status: 200,
    body: "",
    headers: { "content-encoding": "gzip", "content-length": "0" },
  }));
  const url = new URL(server.origin);
  const reply = await new Connection(url, TOKEN).send({ url }).finally(() => server.close());
  expect(reply.body).toHaveLength(0);
});

describe("the token", () => {
  test("needs HTTPS, except on loopback", () => {
    for (const site of ["http://c.example", "http://127.0.0.1.example", "http://localhost.example"])
      expect(() => new Connection(new URL(site), TOKEN)).toThrow("https://");
  });

  test("doesn't reach the store of files, in either direction", async () => {
    const out = newFolder();
    await download(canvas.url, out);
    await upload(canvas.url, resultsOf(out, { s4: 1 }));
    expect(canvas.store.log.map(({ method }) => method)).toEqual(["GET", "GET", "POST"]);
    expect([hasSeenToken(canvas.site), hasSeenToken(canvas.store)]).toEqual([true, false]);
  });

  test.each([
    ["a redirect", (url: string) => ({ status: 307, headers: { location: url } })],
    ["a link to the next page", (url: string) => ({ json: [], headers: { link: `<${url}>; rel="next"` } })],
  ])("doesn't follow %s to another server", async (_, answerWith) => {
    canvas.site.interfere = ({ url }, handle) =>
      url.pathname.endsWith("/users") ? answerWith(stranger.origin) : handle();
    await expect(download(canvas.url, newFolder())).rejects.toThrow("your token goes to no other site");
    expect(stranger.log).toEqual([]);
  });

  test.each([302, 307])("is taken out of a form that status %d sends to another server", async (status) => {
    canvas.site.interfere = () => ({ status, headers: { location: stranger.origin } });
    const url = new URL(canvas.url);
    await new Connection(url, TOKEN).send({
      url,
      method: "POST",
      fields: [],
      tokenAs: { field: "token" },
      fileBytes: 2,
    });
    expect([stranger.log.length, hasSeenToken(canvas.site), hasSeenToken(stranger)]).toEqual([1, true, false]);
  });

  test("is in no message, even if the server repeats it or it can't be sent", async () => {
    canvas.site.interfere = ({ headers }) => ({ status: 400, json: { message: `Bad: ${headers.authorization}` } });
    await expect(download(canvas.url, newFolder())).rejects.toThrow('"Bad: Bearer …"');
    const opening = withService(canvas.url, { token: `${TOKEN}\nmore` }, () => Promise.resolve());
    await expect(opening).rejects.toThrow(/^Set RAFTLAB_ACCESS_TOKEN to your access token alone/);
  });
});

test("a request waits as long as the server asks", async () => {
  canvas.site.interfere = () => ({ status: 429, headers: { "retry-after": "7" } });
  const url = new URL(canvas.url);
  await expect(new Connection(url, TOKEN).send({ url })).rejects.toMatchObject({ constructor: Outage, waitMs: 7_000 });
});

test("a service that goes down ends the command, before it has tried every student", async () => {
  enrollClass(canvas, 30, () => ({ "raft.ts": "" }));
  canvas.store.interfere = () => undefined;
  await expect(download(canvas.url, newFolder())).rejects.toThrow(/^Gave up, because the connection to .* failed/);
  expect(new Set(canvas.store.log.map(({ url }) => url.href)).size).toBeLessThan(10);
});

describe("a service that misbehaves gets a quick stop", () => {
  const whenAskedForUsers = (answer: (page: number) => Answer | Promise<Answer>): (() => number) => {
    let pages = 0;
    canvas.site.interfere = ({ url }, handle) => (url.pathname.endsWith("/users") ? answer(++pages) : handle());
    return () => pages;
  };

  test.each([
    ["the same students", () => 1, 2],
    ["new students", (page: number) => page, 401],
  ])("endless pages with %s", async (_, idOf, asked) => {
    const pages = whenAskedForUsers((page) => ({
      headers: { link: `</api/v1/courses/12/users?page=${page + 1}>; rel="next"` },
      json: [{ id: idOf(page), name: "Mira" }],
    }));
    await expect(download(canvas.url, newFolder())).rejects.toThrow("Gave up, because Canvas's pages of results have");
    expect(pages()).toBe(asked);
  });

  test("silence, after one notice and one more try", async () => {
    canvas.site.interfere = () => new Promise(() => undefined);
    const onWait = jest.fn();
    const opening = withService(canvas.url, { token: TOKEN, pauseMs: 0, silenceMs: 10, onWait }, () =>
      Promise.resolve(),
    );
    await expect(opening).rejects.toThrow(/^Gave up, because .* has been silent for 0.03 s/);
    expect(onWait.mock.calls).toEqual([[expect.stringMatching(/^Trying again, because .* silent for 0.01 s/)]]);
  });

  test.each([
    ["an answer that is too large", () => ({ body: Buffer.alloc(65 * 2 ** 20) }), "more than 64 MiB"],
    ["a request to wait for an hour", () => ({ status: 503, headers: { "retry-after": "3600" } }), "status 503"],
  ])("%s", async (_, answer, words) => {
    const pages = whenAskedForUsers(answer);
    await expect(download(canvas.url, newFolder())).rejects.toThrow(new RegExp(`^Gave up, because .*${words}`));
    expect(pages()).toBe(1);
  });
});
