import { mkdtempSync, rmSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Launcher } from "./launcher";

const data = mkdtempSync(join(tmpdir(), "launcher-"));
afterAll(() => rmSync(data, { recursive: true }));

test.each(["{", "null", '{"launchId":"S0/1","secret":"guessed"}'])(
  "an unauthenticated connection that sends %s is ignored",
  async (text) => {
    const heard: unknown[] = [];
    const joinOptions = { data, secret: "known", originUs: 0, disk: "real" } as const;
    const launcher = new Launcher(joinOptions, (output) => heard.push(output));
    const port = await launcher.open();
    const socket = connect(port, "127.0.0.1");
    socket.on("error", () => undefined);
    const closed = new Promise((resolve) => socket.on("close", resolve));
    socket.write(`${text}\n{"node":0,"atUs":1,"effects":[]}\n`);
    await closed;
    expect(heard).toEqual([]);
    await launcher.close();
  },
);
