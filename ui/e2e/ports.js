// Ports for the counties of tests that run side by side. A station binds its ports long after they were chosen, and again
// after it was killed, so that a port that is free may still be another test's. A test therefore claims a whole block, by
// listening on the block's last port. freePorts in cmd/hive claims the same blocks in the same way.
import { createSocket } from 'node:dgram';
import { createServer } from 'node:net';

/** A station's kiosk and mesh ports lie so far above its HTTP port. */
export const kioskGap = 100;
export const meshGap = 1000;

/** A block has the HTTP ports of so many stations, followed by the port that claims it. */
const maxStations = 9;

/** The first port of each block. No two blocks share a port, and all lie below those that Linux hands out by itself. */
export const blocks = Array.from({ length: 300 }, (_, k) => 20_000 + 2 * meshGap * Math.floor(k / 50) + 2 * kioskGap * (Math.floor(k / 10) % 5) + 10 * (k % 10));

/** The ports that so many stations use in the block at base. */
export const portsOf = (base, n = maxStations) => Array.from({ length: n }, (_, k) => [0, kioskGap, meshGap].map((gap) => base + k + gap)).flat();

/** Resolves to a server on the port, or to undefined if the port is taken. */
const listen = (port) =>
  new Promise((resolve) => {
    const server = createServer((connection) => connection.destroy()).unref();
    server.once('error', () => resolve(undefined));
    server.listen(port, '127.0.0.1', () => resolve(server));
  });

const close = (server) => new Promise((resolve) => server.close(resolve));

/** Gossip and SIP use UDP. */
const isFreeForUDP = (port) =>
  new Promise((resolve) => {
    const socket = createSocket('udp4');
    socket.once('error', () => socket.close(() => resolve(false)));
    socket.bind(port, '127.0.0.1', () => socket.close(() => resolve(true)));
  });

async function isFree(port) {
  const server = await listen(port);
  if (server) await close(server);
  return Boolean(server) && isFreeForUDP(port);
}

/** Claims a block for n stations until this process ends, and resolves to its first port. */
export async function claimPorts(n) {
  if (n > maxStations) throw new Error(`a block of ports holds ${maxStations} stations, not ${n}`);
  for (const base of blocks) {
    const claim = await listen(base + maxStations);
    if (!claim) continue;
    if ((await Promise.all(portsOf(base, n).map(isFree))).every(Boolean)) return base;
    await close(claim);
  }
  throw new Error(`no free ports for ${n} stations`);
}
