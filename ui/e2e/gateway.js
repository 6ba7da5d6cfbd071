// SIPp as the gateway of a telephone line, on loopback.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { claimPorts } from './ports.js';

const inRepository = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const host = '127.0.0.1';

/** Starts a gateway whose phones pick up, and press 2 after two seconds. settings is what station.yaml needs for it. */
export async function startGateway() {
  const port = await claimPorts(9);
  const unpacked = inRepository('bin/sipp/sipp');
  const scenario = ['-sf', inRepository('node/internal/notify/sipline/siptest/press_key.xml'), '-d', 2000, '-key', 'digit', 2];
  const addresses = ['-bind_local', '-i', host, '-p', port, '-ci', host, '-cp', port + 2, '-mi', host, '-mp', port + 4];
  const sipp = spawn(existsSync(unpacked) ? unpacked : 'sipp', ['-nostdin', ...scenario, ...addresses].map(String), { stdio: ['ignore', 'ignore', 'inherit'] });
  await once(sipp, 'spawn').catch(() => {
    throw new Error('SIPp is not there: make sipp');
  });
  return { settings: `carriers:\n  sip: {gateway: "${host}:${port}", listen: "${host}:${port + 1}", lines: 30}\n`, stop: () => sipp.kill('SIGKILL') };
}
