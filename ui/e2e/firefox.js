// Starts Debian's Firefox and drives it by Marionette, its own remote protocol. Playwright needs a Firefox that is patched,
// or newer than Debian's. See https://firefox-source-docs.mozilla.org/testing/marionette/Protocol.html.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { until } from './until.js';

const preferences = {
  'marionette.port': 0, // any free one
  'network.dns.disabled': true, // names of other machines lead nowhere
  'media.cubeb.force_mock_context': true, // stands for a sound card, without which audio never starts
};

/** Yields the packets of a connection: each is its length in bytes, a colon, and JSON. */
async function* packetsOf(socket) {
  let rest = Buffer.alloc(0);
  for await (const data of socket) {
    rest = Buffer.concat([rest, data]);
    for (let colon = rest.indexOf(':'); colon > 0; colon = rest.indexOf(':')) {
      const end = colon + 1 + Number(rest.subarray(0, colon));
      if (rest.length < end) break;
      yield JSON.parse(rest.subarray(colon + 1, end));
      rest = rest.subarray(end);
    }
  }
}

/** It takes one command at a time. */
export class Firefox {
  #profile;
  #process;
  #socket;
  #packets;

  async start() {
    const profile = (this.#profile = await mkdtemp(join(tmpdir(), 'hive-firefox-')));
    await writeFile(join(profile, 'user.js'), Object.entries(preferences).map(([name, value]) => `user_pref("${name}", ${value});\n`).join(''));
    const flags = ['--headless', '--marionette', '--no-remote', '--profile', profile];
    this.#process = spawn(process.env.FIREFOX ?? '/usr/bin/firefox-esr', flags, { stdio: 'ignore', env: { ...process.env, HOME: profile } });
    await once(this.#process, 'spawn');
    const port = await until(() => readFile(join(profile, 'MarionetteActivePort'), 'utf8').catch(() => ''));
    this.#socket = connect(Number(port), '127.0.0.1');
    this.#packets = packetsOf(this.#socket);
    await this.#packets.next(); // the greeting
    await this.#ask('NewSession');
  }

  async stop() {
    this.#socket?.destroy();
    if (this.#process?.kill()) await once(this.#process, 'exit');
    if (this.#profile) await rm(this.#profile, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Opens an address in a window of its own. */
  async open(url) {
    const { handle } = await this.#ask('NewWindow', { type: 'window' });
    const ask = async (command, parameters) => {
      await this.#ask('SwitchToWindow', { handle });
      return (await this.#ask(command, parameters))?.value;
    };
    await ask('Navigate', { url });
    const evaluate = (expression) => ask('ExecuteScript', { script: `return ${expression}` });
    const click = async (words) => {
      const button = await ask('FindElement', { using: 'xpath', value: `//button[contains(., '${words}')]` });
      await ask('ElementClick', { id: Object.values(button)[0] });
      return true;
    };
    /** Tries until it succeeds. If it never does, the error says what the page shows. */
    const soon = (what, attempt) =>
      until(() => attempt(what).catch(() => false)).catch(async () => {
        throw new Error(`waited in vain for ${what} in: ${await evaluate('document.body.innerText')}`);
      });
    return { evaluate, waitFor: (expression) => soon(expression, evaluate), press: (words) => soon(words, click) };
  }

  async #ask(command, parameters = {}) {
    const packet = JSON.stringify([0, 1, `WebDriver:${command}`, parameters]);
    this.#socket.write(`${Buffer.byteLength(packet)}:${packet}`);
    const [, , error, result] = (await this.#packets.next()).value;
    if (error) throw new Error(`${command}: ${error.message}`);
    return result;
  }
}
