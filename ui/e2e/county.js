// The demo county as a process of its own, on free ports and in a directory of its own.
import { execFile, spawn } from 'node:child_process';
import { access, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { claimPorts } from './ports.js';
import { patience } from './until.js';

const call = promisify(execFile);

/** Stations in the order of their ports. */
export const stations = ['hancun-post', 'xinzhuang', 'caojiawu-post', 'zhangyong', 'caojiawu-works'];
const hive = fileURLToPath(new URL('../../bin/hive', import.meta.url));

export class County {
  #process;
  #dir;
  #said = '';

  /** The demo's base map is dear to import, and to draw on every page. Tests that are not about maps do without. */
  static async start({ baseMap = true } = {}) {
    await access(hive).catch(() => {
      throw new Error('bin/hive is not there: make build');
    });
    const county = new County();
    county.base = await claimPorts(stations.length);
    county.#dir = await mkdtemp(join(tmpdir(), 'hive-e2e-'));
    // hive demo imports the map only if its first station has no directory yet.
    if (!baseMap) await mkdir(join(county.#dir, 'county', stations[0]), { recursive: true, mode: 0o700 });
    await county.begin();
    return county;
  }

  /** Starts all stations and waits until they are ready; after kill, with what they had on disk. */
  async begin() {
    this.#process = spawn(hive, ['demo', '--port', String(this.base), '--dir', join(this.#dir, 'county')], {
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    for (const out of [this.#process.stdout, this.#process.stderr]) {
      out.on('data', (text) => (this.#said = (this.#said + text).slice(-20_000)));
    }
    try {
      await this.#ready();
    } catch (e) {
      await this.stop();
      throw e;
    }
  }

  /** All stations die as in a power cut. */
  async kill() {
    const gone = new Promise((resolve) => this.#process.once('exit', resolve));
    this.#process.kill('SIGKILL');
    await gone;
  }

  /** Restarts the county with an unused daily budget of texts at its first station. */
  async limitTexts(perDay) {
    await this.kill();
    const file = join(this.#dir, 'county', stations[0], 'station.yaml');
    await writeFile(file, (await readFile(file, 'utf8')).replace(/^( +)sms: .*$/m, `$&\n$1sms_per_day: ${perDay}`));
    await rm(join(this.#dir, 'county', stations[0], 'bell.json'), { force: true });
    await this.begin();
  }

  /** The address of a page or route at a station. */
  at(station, path) {
    return `http://127.0.0.1:${this.base + stations.indexOf(station)}${path}`;
  }

  /** The address at which a station's own kiosk opens it. */
  kiosk(station) {
    return this.at(station, '/kiosk');
  }

  /** Brings one of the county's people to a page: in a demo his name is enough. */
  async enter(page, station, path, person) {
    await page.goto(this.at(station, `${path}?person=${person}`));
  }

  /** Puts the county's rules in force as an admin changed them. */
  async changeRules(change) {
    const file = join(this.#dir, 'rules.yaml');
    const [url, as] = [this.at('hancun-post', ''), 'admin-yu'];
    const { stdout } = await call(hive, ['rules', 'show', '--url', url]);
    const text = change(stdout);
    if (text === stdout) throw new Error('the rules are as they were');
    await writeFile(file, text);
    await call(hive, ['rules', 'set', file, '--url', url, '--as', as]);
  }

  async #ready() {
    const deadline = Date.now() + patience;
    for (const station of stations) {
      for (;;) {
        if (this.#process.exitCode !== null) throw new Error(`hive demo ended: ${this.#said}`);
        const why = await fetch(this.at(station, '/readyz'))
          .then(async (r) => (r.ok ? '' : await r.text()))
          .catch((e) => String(e));
        if (!why) break;
        if (Date.now() > deadline) throw new Error(`${station} is not ready: ${why}\n${this.#said}`);
        await wait(100);
      }
    }
  }

  /** Ends the county as Ctrl-C does and resolves to its exit code. */
  async stop() {
    const code = await new Promise((resolve) => {
      if (this.#process.exitCode !== null) return resolve(this.#process.exitCode);
      const kill = setTimeout(() => this.#process.kill('SIGKILL'), 20_000);
      this.#process.once('exit', (c) => {
        clearTimeout(kill);
        resolve(c);
      });
      this.#process.kill('SIGINT');
    });
    await rm(this.#dir, { recursive: true, force: true });
    return code;
  }
}
