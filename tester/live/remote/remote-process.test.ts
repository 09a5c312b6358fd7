import { createServer } from "node:net";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import type { Program } from "../../engine/runtime/program";
import { listen } from "../sockets";
import { RemoteProcess } from "./remote-process";

test("connecting to another service's port gives a helpful error message", async () => {
  const server = createServer((socket) => socket.resume().end("HTTP/1.1 400 Bad Request\r\n\r\n"));
  const address = `127.0.0.1:${await listen(server, 0)}`;
  const copied = inScratchFolder((data) =>
    RemoteProcess.copyRecord({ address, secret: "", cluster: "", name: "S1", data }, {} as Program),
  );
  await expect(copied.finally(() => server.close())).rejects.toThrow("Run raftlab live host on that machine first.");
});
