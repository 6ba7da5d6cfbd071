// A real county, created by the same commands that an operator uses: nobody signs in by name. Browsers open its stations
// over HTTPS and trust the county's web authority.
import { execFile, execFileSync, spawn } from 'node:child_process';
import { generateKeyPairSync, sign } from 'node:crypto';
import { appendFile, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { domain } from './chromium.js';
import { agree, choosePassword, password } from './enrol.js';
import { claimPorts, kioskGap, meshGap } from './ports.js';
import { patience, until } from './until.js';

const hive = fileURLToPath(new URL('../../bin/hive', import.meta.url));
const call = promisify(execFile);

/** The stations of the shipped county in the order of their ports; the first one creates the county. */
const all = ['hancun-post', 'xinzhuang', 'caojiawu-post', 'zhangyong', 'caojiawu-works'];
const posts = ['hancun-post', 'caojiawu-post'];
/** The people of the shipped county file. A real county starts without them. */
const cast = fileURLToPath(new URL('../../configs/county.yaml', import.meta.url));

/**
 * Waits until a page is connected to 张永村站, the only station left to it. The page names that station only until it has noticed
 * that the others are gone; then it warns of that instead. Neither bar shows without a connection.
 */
export const atLastVillage = (page) => linkedTo(page, 'zhangyong');

/** Waits until a page is connected to the station. */
export const linkedTo = (page, station) => page.locator(`[role=status][data-station="${station}"]`).waitFor();

export class OwnCounty {
  #dir;
  #running = new Map();
  #output = new Map();
  #people = new Map();
  #token;
  #handset;
  #unnamed;
  #founding;
  /** The link with which the first admin signs in. */
  first = '';

  /**
   * Stations in unnamed get neither a name nor a certificate, like a box behind a village's router. founding are the flags
   * of hive init for a county other than the shipped one.
   */
  static async start(stations = all, unnamed = [], founding = []) {
    const county = new OwnCounty();
    county.#founding = founding;
    county.#unnamed = unnamed;
    county.stations = stations;
    county.base = await claimPorts(stations.length);
    county.#dir = await mkdtemp(join(tmpdir(), 'hive-own-'));
    try {
      await county.#found();
    } catch (e) {
      await county.stop();
      throw e;
    }
    return county;
  }

  #port(station) {
    return this.base + this.stations.indexOf(station);
  }

  /** The HTTPS address of a page at a station. */
  at(station, path) {
    return `https://${station}.${domain}:${this.#port(station)}${path}`;
  }

  /** The home directory of a browser that trusts this county's certificates. */
  get home() {
    return join(this.#dir, 'home');
  }

  /** The loopback address at which a station's own kiosk opens its page. */
  kiosk(station) {
    return `http://127.0.0.1:${this.#port(station) + kioskGap}/kiosk`;
  }

  /**
   * Signs one of the shipped county's people in at a page: adds them, invites them at that station, and accepts the
   * invitation in this browser, with a device key for a phone's page and a password for a desk's.
   */
  async enter(page, station, path, person) {
    await page.goto((await this.#invite(station, await this.#add(person))).link);
    if (path === '/patrol') await agree(page);
    else await choosePassword(page, person);
    await page.goto(this.at(station, path));
  }

  async #post(url, body, token) {
    const answer = await fetch(url, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json', Prefer: 'wait=10', ...(token ? { Authorization: `Bearer ${token}` } : {}) },
      body: JSON.stringify(body),
    });
    if (!answer.ok) throw new Error(`${url}: ${answer.status} ${await answer.text()}`);
    return answer.status === 204 ? {} : answer.json();
  }

  /** Calls a station's API on its loopback port. */
  #api(station, path) {
    return `http://127.0.0.1:${this.#port(station)}${path}`;
  }

  #admin() {
    const form = { code: this.first.split('#')[1], login: 'yu', password, name: '于工', phone: '13800000001' };
    this.#token ??= this.#post(this.#api(this.stations[0], '/v1/enrolments'), form).then((a) => a.session.token);
    return this.#token;
  }

  async #add(id) {
    if (this.#people.has(id)) return this.#people.get(id);
    const line = (await readFile(cast, 'utf8')).split('\n').find((l) => l.includes(`{id: ${id},`)) ?? '';
    const field = (name) => line.match(new RegExp(`${name}: \\[?([^,\\]}]+)`))?.[1];
    const phone = `1390000${String(this.#people.size).padStart(4, '0')}`;
    const skills = field('skills') ? [field('skills')] : [];
    const home = this.stations.includes(field('home')) ? field('home') : this.stations[0];
    const body = { name: field('name'), home, grants: [{ role: field('roles') }], skills, phone };
    const { person } = await this.#post(this.#api(this.stations[0], '/v1/people'), body, await this.#admin());
    this.#people.set(id, person);
    return person;
  }

  /** The admin, who has set a password in a browser, invites somebody at a station; returns the link and the digits. */
  async invitation(station, name) {
    const api = (path) => this.#api(this.stations[0], path);
    this.#token ??= this.#post(api('/v1/session'), { login: 'yu', password }).then((a) => a.token);
    const headers = { Authorization: `Bearer ${await this.#token}` };
    const person = await until(async () => (await (await fetch(api('/v1/people'), { headers })).json()).people.find((p) => p.name === name));
    return this.#invite(station, person.id);
  }

  async #invite(station, person) {
    // A person added at one station is known at the others a moment later.
    for (const deadline = Date.now() + patience; ; await wait(500)) {
      try {
        return await this.#post(this.#api(station, `/v1/people/${person}/invitation`), {}, await ([this.stations[0], ...posts].includes(station) ? this.#admin() : this.#adminIn(station)));
      } catch (e) {
        if (Date.now() > deadline || !/"(unknown_person|access_ended)"/.test(String(e))) throw e;
      }
    }
  }

  /** A village takes no password: the admin signs in there with a phone's card. */
  async #adminIn(station) {
    this.#handset ??= this.#enrolAdmin();
    return this.#signIn(station, await this.#handset);
  }

  async #enrolAdmin() {
    const { person } = await (await fetch(this.#api(this.stations[0], '/v1/session'), { headers: { Authorization: `Bearer ${await this.#admin()}` } })).json();
    return this.#enrol(person.id);
  }

  /** Enrols a phone without a browser at the first station; returns its card and key. */
  async #enrol(person) {
    const { link } = await this.#invite(this.stations[0], person);
    const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const key = publicKey.export({ type: 'spki', format: 'der' }).toString('base64');
    return { ...(await this.#post(this.#api(this.stations[0], '/v1/enrolments'), { code: link.split('#')[1], key })), privateKey };
  }

  async #signIn(station, { card, privateKey }) {
    const { challenge } = await (await fetch(this.#api(station, '/v1/entry'))).json();
    const signature = sign('sha256', Buffer.from(`hivemesh sign-in\0${station}\0${challenge}`), { key: privateKey, dsaEncoding: 'ieee-p1363' });
    return (await this.#post(this.#api(station, '/v1/session'), { card, challenge, signature: signature.toString('base64') })).token;
  }

  /**
   * The first station's API as one of the shipped county's people, who is added if need be, or as the admin without a name.
   * id is the person's id in this county. post waits until what it sends is recorded.
   */
  async as(person) {
    const [station] = this.stations;
    const id = person && (await this.#add(person));
    const token = await (id ? this.#signIn(station, await this.#enrol(id)) : this.#admin());
    return {
      id,
      token,
      post: (path, body) => this.#post(this.#api(station, path), body, token),
      get: async (path) => (await fetch(this.#api(station, path), { headers: { Authorization: `Bearer ${token}` } })).json(),
    };
  }

  /** Moves the county's time ahead of this machine's, as an admin can. His own session ages too, so he signs in again. */
  async goAhead(ms) {
    const api = (path) => this.#api(this.stations[0], path);
    await this.#post(api('/v1/clock'), { time: new Date(Date.now() + ms).toISOString() }, await this.#admin());
    this.#token = this.#post(api('/v1/session'), { login: 'yu', password }).then((a) => a.token);
    await this.#token;
  }

  /** Runs hive in the folder that holds the stations' directories, and returns what it prints. */
  command(args, input = '') {
    return execFileSync(hive, args, { input, cwd: this.#dir, env: { HOME: this.home }, encoding: 'utf8', stdio: 'pipe' });
  }

  #flags(station) {
    const port = this.#port(station);
    const url = this.#unnamed.includes(station) ? [] : ['--url', this.at(station, '')];
    return ['--dir', join(this.#dir, station), ...url, '--http', `127.0.0.1:${port}`, '--mesh', `127.0.0.1:${port + meshGap}`, '--kiosk', `127.0.0.1:${port + kioskGap}`];
  }

  async #found() {
    const [first, ...others] = this.stations;
    const { stdout } = await call(hive, ['init', '--station', first, ...this.#founding, ...this.#flags(first)]);
    this.first = stdout.match(/https?:\S+\/enrol#\S+/)?.[0] ?? '';
    if (!this.first) throw new Error(`hive init printed no link:\n${stdout}`);
    await call(hive, ['authority', 'web', '--dir', join(this.#dir, first), '--domain', domain, '--to', join(this.#dir, 'root.pem')]);
    await this.#trust();
    await this.#certify(first);
    await this.begin(first);
    for (const station of others) await this.join(station);
  }

  /** Gives a station of the county's list its box. */
  async join(station) {
    if (!this.stations.includes(station)) this.stations = [...this.stations, station];
    const token = (await call(hive, ['token', '--dir', join(this.#dir, this.stations[0]), '--station', station])).stdout.trim().split('\n').pop();
    await call(hive, ['join', token, ...this.#flags(station)]);
    if (!this.#unnamed.includes(station)) await this.#certify(station);
    await this.begin(station);
  }

  /** Installs the county's root certificate as an office PC's user would. */
  async #trust() {
    const store = join(this.home, '.pki', 'nssdb');
    await mkdir(store, { recursive: true });
    await call('certutil', ['-d', `sql:${store}`, '-N', '--empty-password']);
    await call('certutil', ['-d', `sql:${store}`, '-A', '-n', 'hive', '-t', 'C,,', '-i', join(this.#dir, 'root.pem')]);
  }

  /**
   * Gives a station its certificate as files. Stations that listen on the network get one from the county; here
   * everything stays on loopback.
   */
  async #certify(station) {
    const authority = join(this.#dir, this.stations[0], 'authority');
    const path = (name) => join(this.#dir, station, name);
    await call('openssl', ['req', '-new', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-subj', `/CN=${station}`, '-keyout', path('web.key'), '-out', path('web.csr')]);
    await writeFile(path('web.ext'), `subjectAltName=DNS:${station}.${domain}\nextendedKeyUsage=serverAuth\nkeyUsage=digitalSignature\n`);
    const root = ['-CA', join(authority, 'web-root.crt'), '-CAkey', join(authority, 'web-root.key'), '-CAcreateserial'];
    await call('openssl', ['x509', '-req', '-in', path('web.csr'), ...root, '-days', '30', '-extfile', path('web.ext'), '-out', path('web.crt')]);
    await appendFile(path('station.yaml'), `certificate:\n  cert: ${path('web.crt')}\n  key: ${path('web.key')}\n`);
  }

  /** Starts a station and waits until it is ready. */
  async begin(station) {
    const running = spawn(hive, ['serve', '--config', join(this.#dir, station, 'station.yaml')], { stdio: ['ignore', 'pipe', 'pipe'] });
    this.#running.set(station, running);
    for (const out of [running.stdout, running.stderr]) out.on('data', (t) => this.#output.set(station, ((this.#output.get(station) ?? '') + t).slice(-20_000)));
    const deadline = Date.now() + patience;
    for (;;) {
      if (running.exitCode !== null) throw new Error(`${station} ended: ${this.#output.get(station)}`);
      const ready = await fetch(`http://127.0.0.1:${this.#port(station)}/healthz`).then((r) => r.ok, () => false);
      if (ready) return;
      if (Date.now() > deadline) throw new Error(`${station} does not answer:\n${this.#output.get(station)}`);
      await wait(100);
    }
  }

  /** Adds to a station's settings, and restarts it. */
  async configure(station, yaml) {
    await end(this.#running.get(station), 'SIGINT');
    await appendFile(join(this.#dir, station, 'station.yaml'), yaml);
    await this.begin(station);
  }

  /** Kills a station without a shutdown, as in a power cut. */
  async kill(station) {
    const running = this.#running.get(station);
    this.#running.delete(station);
    await end(running, 'SIGKILL');
  }

  async stop() {
    const codes = await Promise.all([...this.#running.values()].map((r) => end(r, 'SIGINT')));
    await rm(this.#dir, { recursive: true, force: true });
    return codes.find((c) => c) ?? 0;
  }
}

function end(running, signal) {
  if (!running || running.exitCode !== null || running.signalCode !== null) return running?.exitCode;
  return new Promise((resolve) => {
    const late = setTimeout(() => running.kill('SIGKILL'), 20_000);
    running.once('exit', (code) => {
      clearTimeout(late);
      resolve(code);
    });
    running.kill(signal);
  });
}
