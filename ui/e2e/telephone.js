// baresip as a gateway with one telephone, which picks up by itself and records what it hears. It is called on loopback.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { claimPorts } from './ports.js';

const [host, rate, header] = ['127.0.0.1', 8000, 44];

/** A WAV file of one tone; 0 Hz is silence. */
export function hum(hertz, seconds) {
  const wav = Buffer.alloc(header + 2 * rate * seconds);
  wav.write('RIFF....WAVEfmt ');
  [[4, wav.length - 8], [16, 16], [20, 0x10001], [24, rate], [28, 2 * rate], [32, 0x100002], [40, wav.length - header]].forEach(([at, n]) => wav.writeUInt32LE(n, at));
  wav.write('data', 36);
  for (let k = 0; k < rate * seconds; k++) wav.writeInt16LE(Math.round(8000 * Math.sin((2 * Math.PI * hertz * k) / rate)), header + 2 * k);
  return wav;
}

/** The tones of a WAV file in their order, to 100 Hz. One counts if it lasts for 0.3 s. */
function tonesOf(wav) {
  const step = 2 * (rate / 10);
  const tenths = [];
  for (let from = header; from + step <= wav.length; from += step) {
    let rises = 0;
    for (let k = from + 2; k < from + step; k += 2) if (wav.readInt16LE(k - 2) < 200 && wav.readInt16LE(k) >= 200) rises++;
    tenths.push(Math.round(rises / 10) * 100);
  }
  return tenths.filter((t, k) => t && t === tenths[k + 1] && t === tenths[k + 2]).filter((t, k, all) => t !== all[k - 1]);
}

/** settings is what station.yaml needs for it. calls() resolves to the tones of each call so far. */
export async function startTelephone(number) {
  const [port, dir] = [await claimPorts(9), await mkdtemp(join(tmpdir(), 'hive-telephone-'))];
  const unpacked = fileURLToPath(new URL('../../bin/baresip', import.meta.url));
  const [program, root] = existsSync(unpacked) ? [join(unpacked, 'baresip'), unpacked] : ['baresip', '/'];
  const config = [
    `sip_listen ${host}:${port}`, `net_interface ${host}`, `dns_server ${host}:${port + 2}`, `ctrl_tcp_listen ${host}:${port + 2}`, `rtp_ports ${port + 4}-${port + 8}`,
    'audio_source aufile,microphone.wav', 'audio_player aubridge,ear', 'audio_alert aubridge,bell', 'audio_path .', 'snd_path .',
    `module_path ${join(root, 'usr/lib/baresip/modules')}`,
    ...['g711', 'aufile', 'aubridge', 'sndfile'].map((m) => `module ${m}.so`), ...['account', 'menu', 'ctrl_tcp'].map((m) => `module_app ${m}.so`),
  ];
  await writeFile(join(dir, 'config'), `${config.join('\n')}\n`);
  await writeFile(join(dir, 'accounts'), `<sip:${number}@${host}:${port}>;regint=0;answermode=auto\n`);
  await writeFile(join(dir, 'microphone.wav'), hum(0, 120));
  const baresip = spawn(program, ['-4', '-f', dir], { cwd: dir, stdio: 'ignore' });
  await once(baresip, 'spawn').catch(() => {
    throw new Error('baresip is not there: make baresip');
  });
  return {
    settings: `carriers:\n  sip: {gateway: "${host}:${port}", listen: "${host}:${port + 3}", lines: 2}\n`,
    async calls() {
      const files = (await readdir(dir)).filter((name) => name.endsWith('-dec.wav')).sort();
      return Promise.all(files.map(async (name) => tonesOf(await readFile(join(dir, name)))));
    },
    async press(key) {
      const [command, control] = [JSON.stringify({ command: 'sndcode', params: key }), connect(port + 2, host)];
      control.write(`${command.length}:${command},`);
      await once(control, 'data');
      control.destroy();
    },
    async stop() {
      baresip.kill('SIGKILL');
      await rm(dir, { recursive: true, force: true });
    },
  };
}
