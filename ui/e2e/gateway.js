// SIPp as the gateway of a telephone line, on loopback.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { claimPorts } from './ports.js';

const inRepository = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const host = '127.0.0.1';

/** Starts a gateway whose phones ring for a second, pick up, and press 2 after two seconds. settings is what station.yaml needs for it. */
export async function startGateway() {
  const port = await claimPorts(9);
  const unpacked = inRepository('bin/sipp/sipp');
  // An answer that is sent together with the ringing can overtake it.
  const folder = mkdtempSync(join(tmpdir(), 'hive-gateway-'));
  const file = join(folder, 'ring.xml');
  writeFileSync(file, readFileSync(inRepository('node/internal/notify/sipline/siptest/press_key.xml'), 'utf8').replace('</send>', '</send><pause milliseconds="1000"/>'));
  process.once('exit', () => rmSync(folder, { recursive: true }));
  const scenario = ['-sf', file, '-d', 2000, '-key', 'digit', 2];
  const addresses = ['-bind_local', '-i', host, '-p', port, '-ci', host, '-cp', port + 2, '-mi', host, '-mp', port + 4];
  const sipp = spawn(existsSync(unpacked) ? unpacked : 'sipp', ['-nostdin', ...scenario, ...addresses].map(String), { stdio: ['ignore', 'ignore', 'inherit'] });
  await once(sipp, 'spawn').catch(() => {
    throw new Error('SIPp is not there: make sipp');
  });
  return { settings: `carriers:\n  sip: {gateway: "${host}:${port}", listen: "${host}:${port + 1}", lines: 30}\n`, stop: () => sipp.kill('SIGKILL') };
}
