// One search of the audit's three sources, the latest first. Each source has its own route, rights and way of paging.
import type { AccessLog, CountyChange, CountyChanges, Reads } from '../lib/api/api';
import type { Client } from '../lib/api/client';
import { dayOf } from '../lib/time/times';

export type Read = Reads['reads'][number];
export type Access = AccessLog['lines'][number];
export type Entry = (Read & { source: 'reads' }) | (CountyChange & { source: 'changes' }) | (Access & { source: 'access' });
export type Source = Entry['source'];

/** `of` is empty, a source, or a source, a colon and one of its kinds. */
export type Filter = { from: string; to: string; of: string; q: string; failed: boolean };

const pageSize = 100;
const readsAtOnce = 500;
/** Reads and changes are filtered here, so a page ends early once it has taken this many requests. */
const maxRequests = 20;
/** What an admin does at a box is a change too, which names the box. */
const atBox = /^(get-box-(status|log|bundle)|restart-box|set-box-devices)$/;

const timeOf = (e?: Entry): number => (e ? Date.parse(e.at) : -Infinity);
const query = (of: object): string => new URLSearchParams(Object.entries(of).flatMap(([key, value]) => (value ? [[key, String(value)]] : []))).toString();

export class Search {
  entries: Entry[] = [];
  /** The sources that failed, and why. Their entries are missing from there on. */
  failures: [Source, unknown][] = [];
  /** The posts and centres. A gap in an earlier page remains one. */
  stations: AccessLog['stations'] = [];
  /** The sources that have more: what is fetched and not shown yet, and the next page unless that was the last. */
  #open = new Map<Source, { rest: Entry[]; next?: string }>();

  constructor(
    private client: Pick<Client, 'get' | 'search'>,
    private filter: Filter,
  ) {
    for (const source of ['reads', 'changes', 'access'] as const) {
      const chosen = !filter.of || filter.of.startsWith(source);
      if (chosen && (!filter.failed || source === 'access')) this.#open.set(source, { rest: [], next: '' });
    }
  }

  get ended(): boolean {
    return [...this.#open.values()].every((s) => !s.rest.length && s.next === undefined);
  }

  /** Adds a page. An entry is taken only while every source has shown its next, so that none can come later that belongs above it. */
  async more(): Promise<void> {
    const enough = this.entries.length + pageSize;
    for (let requests = 0; !this.ended && this.entries.length < enough; ) {
      const empty = [...this.#open].filter(([, s]) => !s.rest.length && s.next !== undefined);
      if ((requests += empty.length) > maxRequests) return;
      await Promise.all(empty.map(([source, s]) => this.#fetch(source, s.next ?? '').then((page) => this.#open.set(source, page), (e) => this.#fail(source, e))));
      if (empty.length) continue;
      const entry = [...this.#open.values()].reduce((a, b) => (timeOf(b.rest[0]) > timeOf(a.rest[0]) ? b : a)).rest.shift();
      if (entry && this.#shows(entry)) this.entries.push(entry);
    }
  }

  #fail(source: Source, why: unknown): void {
    this.#open.delete(source);
    this.failures.push([source, why]);
  }

  #shows(e: Entry): boolean {
    const { from, to, q } = this.filter;
    const names = (...texts: (string | undefined)[]): boolean => texts.some((text) => (text ?? '').includes(q));
    if (e.source === 'access') return !(this.#open.has('changes') && e.result === 'ok' && atBox.test(e.what ?? '') && names(e.who, e.who_name));
    if (e.source === 'reads') return names(e.by, e.name, e.person, e.person_name);
    return dayOf(e.at) >= from && (!to || dayOf(e.at) <= to) && names(e.by, e.by_name, ...e.what.map((line) => line.zh));
  }

  async #fetch(source: Source, next: string): Promise<{ rest: Entry[]; next?: string }> {
    const { from, to, q, failed } = this.filter;
    const kind = this.filter.of.split(':')[1];
    if (source === 'access') {
      const page = await this.client.search<AccessLog>(`/v1/access-log?${query({ from, to, kind, q, failed, next })}`);
      this.stations = page.stations.map((s) => this.stations.find((was) => was.id === s.id && was.state !== 'searched') ?? s);
      return { rest: page.lines.map((l) => ({ ...l, source })), next: page.next };
    }
    if (source === 'changes') {
      const page = await this.client.get<CountyChanges>(`/v1/changes?${query({ subject: kind, before: next })}`);
      return { rest: page.changes.map((c) => ({ ...c, source })), next: page.changes.some((c) => dayOf(c.at) >= from) ? page.next?.toString() : undefined };
    }
    // Reads are paged by time, and many can share one: those of a full page's last millisecond are left to the next page.
    const { reads } = await this.client.get<Reads>(`/v1/reads?${query({ from, to: next || to, limit: readsAtOnce })}`);
    const last = reads[readsAtOnce - 1]?.at;
    const whole = reads.filter((r) => r.at !== last);
    return { rest: (whole.length ? whole : reads).map((r) => ({ ...r, source })), next: last && new Date(Date.parse(last) + (whole.length ? 1 : 0)).toISOString() };
  }
}
