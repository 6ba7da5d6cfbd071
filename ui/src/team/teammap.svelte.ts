import { untrack } from 'svelte';
import type { Action, Division, Point, Sector, Shown } from '../lib/api/api';
import { Problem } from '../lib/api/client';
import { may } from '../lib/incident/decisions';
import type { Desk } from '../lib/desk/desk.svelte';
import { distance, offset, pointOf } from '../lib/geo/geo';
import { outlineOf } from '../lib/geo/outline';
import { isUnsent, sentTo } from '../lib/duty/ownactions';
import type { Overlay } from '../map/canvas';
import { at } from '../map/territory';
import { reasonOf } from '../words/reason';
import { say } from '../words/words.svelte';
import { drawCorners, drawMeeting, drawSectors, type DrawnSector } from './draw';
import { directs, nameOf } from './lead';
import type { Searcher } from './searcher.svelte';
import { boundsOf, contains, shapeOf, stateOf } from './shapes';

/** What a tap on the map is asked for: the corners of a sector, the centre of a new division, or the meeting point. */
export type Task = { for: 'corners'; corners: Point[] } | { for: 'centre' } | { for: 'meeting'; set: (at: Point) => void };

/** How much ground the map shows around single places, in metres. */
const margin = 200;
/** A sighting this near to the sectors is shown with them, in metres. */
const sightingWithin = 1_000;

/** TeamMap is what the map shows of an alarm's team, and what the leader changes on it. Create it while a component initialises. */
export class TeamMap {
  task = $state.raw<Task>();
  /** Why the last division gave no sectors; empty if it did. */
  trouble = $state('');
  #asking = $state(false);
  #chosenID = $state('');

  readonly #team = $derived.by(() => this.incident()?.team);
  /** All sectors, for those who see the whole team. */
  readonly sectors = $derived((this.#team?.whole && this.#team.sectors) || []);
  readonly chosen = $derived(this.sectors.find((s) => s.id === this.#chosenID));
  /** The sectors in which the person was seen after they were searched. */
  readonly seenSince = $derived.by(() => {
    const sightings = this.incident()?.chase?.marks?.filter((m) => m.seen && !m.doubtful) ?? [];
    return this.sectors.filter(({ searched_at: at, outline }) => at && sightings.some((m) => Date.parse(m.at) > Date.parse(at) && contains(shapeOf(outline), m.place)));
  });
  /** The last change of the lead, the meeting point or the sectors, while no station has it. */
  readonly unsent = $derived.by(() => sentTo(this.desk(), this.incident()?.id ?? '', ['led', 'meeting_set', 'sectors_drawn']).filter(isUnsent).pop());
  readonly dividing = $derived(this.#asking || this.unsent?.body.kind === 'sectors_drawn');

  readonly #own = $derived.by(() => this.searcher?.sector);
  readonly #meeting = $derived(pointOf(this.#team?.meeting?.place));
  readonly #people = $derived.by(() => new Map(this.incident()?.responders?.map((r) => [r.person, r])));
  readonly #drawn = $derived.by<DrawnSector[]>(() => {
    const own = this.#own;
    const others = this.sectors.filter((s) => s.id !== own?.id).map((sector) => ({ sector, words: this.words(sector), chosen: sector.id === this.#chosenID }));
    if (!own) return others;
    const held = Boolean(this.searcher?.held);
    return [{ sector: { ...own, searchers: held ? [this.desk().session.person?.id ?? ''] : [] }, words: say(held ? 'team.map.own' : 'team.map.offered'), chosen: true }, ...others];
  });

  /** Changes only when the map has other ground to show. A new overlay moves the map, which no report of a searcher may do. */
  readonly #ground = $derived.by(() => this.#own?.id ?? JSON.stringify(this.sectors.length ? boundsOf(this.sectors) : Boolean(this.#meeting)));

  readonly overlay = $derived.by<Overlay>(() => {
    void this.#ground;
    const places = (): Point[] => this.#places();
    return {
      get places() {
        return untrack(places);
      },
      shows: () => [this.#drawn, this.#meeting, this.task],
      tap: (p) => this.#tapped(p),
      draw: (c, map, datum, palette, labels) => {
        if (this.#meeting) drawMeeting(c, at(map, this.#meeting, datum), say('team.meeting'), palette, labels);
        drawSectors(c, map, this.#drawn, datum, palette, labels);
        if (this.task?.for === 'corners') drawCorners(c, this.task.corners.map((p) => at(map, p, datum)), palette);
      },
    };
  });

  constructor(
    private readonly desk: () => Desk,
    private readonly incident: () => Shown | undefined,
    private readonly searcher?: Searcher,
  ) {
    // What was begun ends with another incident, and with the lead.
    const subject = $derived([incident()].map((i) => i && `${i.id} ${directs(i)}`).join());
    $effect(() => {
      void subject;
      this.close();
      this.trouble = '';
    });
  }

  /** A sector's state in a word: for one that is being searched, by whom. */
  words(s: Sector): string {
    const state = stateOf(s);
    if (this.seenSince.includes(s)) return say('team.state.seen');
    if (s.given_to) return say('team.state.given', { who: nameOf(this.#people.get(s.given_to)) });
    if (state !== 'taken') return say(`team.state.${state}`);
    const names = this.searchersOf(s);
    return names.length > 1 ? say('team.several', { name: names[0] ?? '', n: names.length }) : (names[0] ?? '');
  }

  searchersOf(s: Sector): string[] {
    return (s.searchers ?? []).map((p) => nameOf(this.#people.get(p)));
  }

  choose(s: Sector): void {
    this.task = undefined;
    this.#chosenID = s.id;
  }

  begin(task: Task): void {
    this.close();
    this.task = task;
  }

  close(): void {
    this.task = undefined;
    this.#chosenID = '';
  }

  /** Asks the station for a division and draws it. At a desk where nobody leads, that takes the lead as well. */
  async divide(how: 'anew' | 'more' | 'split', query = ''): Promise<void> {
    const [desk, i] = [this.desk(), this.incident()];
    if (!i || this.dividing) return;
    this.close();
    [this.#asking, this.trouble] = [true, ''];
    try {
      const { outlines, drop } = await desk.client.search<Division>(`/v1/incidents/${i.id}/division?how=${how}${query}`);
      const now = desk.county.incidents.get(i.id) ?? i;
      if (outlines?.length && !now.team?.leader && may(now, 'led')) void desk.decide(now, { kind: 'led', person: desk.session.person?.id });
      if (outlines?.length) void desk.do(i.id, { kind: 'sectors_drawn', outlines, drop });
      else this.trouble = say(how === 'split' ? 'team.divide.small' : 'team.divide.nothing');
    } catch (e) {
      this.trouble = e instanceof Problem ? reasonOf(e) : say('team.divide.unreachable');
    } finally {
      this.#asking = false;
    }
  }

  draw(corners: Point[]): void {
    this.#send({ kind: 'sectors_drawn', outlines: [outlineOf(corners)] });
  }

  remove(s: Sector): void {
    this.#send({ kind: 'sectors_drawn', drop: [s.id] });
  }

  give(s: Sector, person: string): void {
    this.#send({ kind: 'sector_given', sector: s.id, person });
  }

  searchAgain(s: Sector): void {
    this.#send({ kind: 'sector_marked', sector: s.id, step: 'again' });
  }

  #send(action: Action): void {
    const i = this.incident();
    if (i) void this.desk().do(i.id, action);
    this.close();
  }

  /** A searcher sees his sector and the way there, the leader all sectors. Empty: the map keeps to the incident. */
  #places(): Point[] {
    const [i, me] = [this.incident(), this.desk().own.exact];
    if (!this.#own && this.sectors.length) return this.#withSighting(this.sectors);
    if (!this.#own && !this.#meeting && i) return [];
    if (this.#own) return [...this.#withSighting([this.#own]), ...(me ? [me] : [])];
    const places = [pointOf(i?.place), i?.chase?.from, this.#meeting, me].filter((p) => p !== undefined);
    return places.flatMap((p) => [offset(p, -margin, -margin), offset(p, margin, margin)]);
  }

  #withSighting(sectors: Sector[]): Point[] {
    const i = this.incident();
    const seen = i?.chase && !i.chase.raise ? i.chase.from : undefined;
    const near = seen && sectors.some((s) => distance(seen, shapeOf(s.outline).centre) < sightingWithin);
    return [...boundsOf(sectors), ...(near ? [seen] : [])];
  }

  #tapped(p: Point): boolean {
    const { task } = this;
    if (!task) {
      this.#chosenID = this.sectors.filter((s) => contains(shapeOf(s.outline), p)).pop()?.id ?? '';
      return false;
    }
    this.task = task.for === 'corners' ? { ...task, corners: [...task.corners, p] } : undefined;
    if (task.for === 'centre') void this.divide('anew', `&around=${p.lon.toFixed(5)},${p.lat.toFixed(5)}`);
    if (task.for === 'meeting') task.set(p);
    return true;
  }
}
