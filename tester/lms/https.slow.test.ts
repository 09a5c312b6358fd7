/** A site with HTTPS on loopback, which offers HTTP/2 and compresses its answers. */
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { createSecureServer } from "node:http2";
import type { AddressInfo } from "node:net";
import { getCACertificates, setDefaultCACertificates } from "node:tls";
import { gzipSync } from "node:zlib";
import { testIf } from "../dev/skip.fixture";
import { Connection } from "./connection";

const NEW_CERTIFICATE =
  "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout - -subj /CN=site -addext subjectAltName=IP:127.0.0.1";
const { stdout: pem, status } = spawnSync("openssl", NEW_CERTIFICATE.split(" "), { encoding: "utf8" });

testIf(status === 0, "needs openssl")("a request that gets no answer is repeated on another connection", async () => {
  const ports: unknown[] = [];
  const server = createSecureServer({ key: pem, cert: pem, allowHTTP1: true }, ({ socket }, response) => {
    ports.push(socket.remotePort);
    if (socket.remotePort !== ports[0]) response.writeHead(200, { "content-encoding": "gzip" }).end(gzipSync("Hello"));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const trusted = getCACertificates();
  setDefaultCACertificates([pem.slice(pem.indexOf("-----BEGIN CERTIFICATE"))]);
  try {
    const url = new URL(`https://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    const connection = new Connection(url, "token", { silenceMs: 1_000, pauseMs: 0 });
    expect(String((await connection.retry(() => connection.send({ url }))).body)).toBe("Hello");
  } finally {
    setDefaultCACertificates(trusted);
    server.close();
  }
});
