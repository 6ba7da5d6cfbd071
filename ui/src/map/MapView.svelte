<script lang="ts">
  import L from 'leaflet';
  import 'leaflet/dist/leaflet.css';
  import { onMount, untrack } from 'svelte';
  import type { Point, Shown, SilentSpot } from '../lib/api/api';
  import { clock } from '../lib/time/clock.svelte';
  import { colleaguesOf } from '../lib/county/colleagues';
  import type { County } from '../lib/county/county.svelte';
  import { fromDatum, toDatum, type Datum } from '../lib/geo/datum';
  import { distance, pointOf } from '../lib/geo/geo';
  import { bordered, unmapped } from '../lib/geo/unmapped';
  import { ringLabel, ringStartWords, sinceWords } from '../words/lastseen';
  import { distanceWords } from '../words/phrases';
  import { chosen, say } from '../words/words.svelte';
  import type { BasePainter } from './base/painter';
  import { callersOf, drawCallers, markCallers } from './callers';
  import { CanvasLayer, type Overlay } from './canvas';
  import { drawCovered } from './covered';
  import { at, drawTerritory, labelTerritory, pixels, withoutVillages, type TerritoryLayer } from './territory';
  import { drawMarks } from './incidents';
  import { Labels } from './labels';
  import { drawLive, type Live } from './live';
  import MapTools from './MapTools.svelte';
  import MarkList from './MarkList.svelte';
  import { isAlarm, markAt, marksOf, type Mark } from './marks';
  import { drawNearby } from './nearby';
  import { readPalette } from './palette';
  import { drawPin } from './pin';
  import { drawSilence } from './silence';

  let {
    county,
    incidents,
    selected,
    me,
    names = false,
    near = false,
    select,
    tap,
    silence = [],
    still = false,
    route,
    line,
    goal,
    pin,
    picking = false,
    basemap,
    label,
    view = $bindable(),
    overlay,
  }: {
    county: County;
    incidents: Shown[];
    selected?: string | undefined;
    me?: Point | undefined;
    /** Look up the names of people whose positions came without: only for roles that may know them. */
    names?: boolean;
    /** The map is about the selected incident: it never shows the whole county instead, and has no tools. */
    near?: boolean;
    select: (id: string) => void;
    /** The person tapped an empty place on the map. */
    tap?: (at: Point) => void;
    /** Places where an alert would reach nobody, drawn hatched. */
    silence?: SilentSpot[];
    /** A static picture of the selected incident's place, without interaction. */
    still?: boolean;
    /** The travel time to the selected incident; if set, the route is drawn. */
    route?: string | undefined;
    /** The route's roads as pairs of longitude and latitude. */
    line?: [lon: number, lat: number][] | undefined;
    /** Where the route ends, if not at the selected incident. */
    goal?: Point | undefined;
    /** A place that is being chosen; the map goes to it unless it was tapped. */
    pin?: Point | undefined;
    /** A small map for setting a pin: its tools leave more of it free. */
    picking?: boolean;
    /** Another base map than the county's. */
    basemap?: Pick<County['basemap'], 'info' | 'read'>;
    /** The map's name for a screen reader, where a page has several. */
    label?: string;
    /** Where the person has moved the map. Maps that are bound to one view move together. */
    view?: { centre: Point; zoom: number } | undefined;
    /** Something else to draw; the map shows its places instead of the whole county or the selected incident. */
    overlay?: Overlay | undefined;
  } = $props();

  /** The initial view before any data has arrived. */
  const start: L.LatLngTuple = [39.32, 116.5];
  /** How often marks and sectors are drawn anew during a drag, in ms. */
  const dragPause = 200;
  /** The zoom at which a village fills the map. */
  const streetZoom = 15;
  /** The zoom at which a few lanes fill it. */
  const laneZoom = 17;
  /** A map of sectors shows the incident's place too, if it is within so many metres of them. */
  const besideWithin = 1000;

  let box: HTMLElement;
  let map = $state.raw<L.Map>();
  /** Until somebody moves the map, it keeps fitting its contents. */
  let moved = false;
  let steering = false;
  /** The person asked for the whole county although an incident is selected. */
  let overview = false;
  /** The zoom for the selected incident; somebody who has zoomed in further is not taken back. */
  let closest = streetZoom;
  let tapped: Point | undefined;
  /** The view that came from this map. */
  let shared: typeof view;
  /** As drawn last. */
  let marks: Mark[] = [];
  /** The incidents of the merged mark that was tapped. */
  let opened = $state.raw<string[]>([]);
  /** The person has moved the map away from what it is about. */
  let strayed = $state(false);
  let pixelsPerMetre = $state(0);
  /** How many alarms lie outside the view. */
  let outside = $state(0);

  const focus = $derived(selected ? (incidents.find((i) => i.id === selected) ?? county.incidents.get(selected)) : undefined);
  /** The selected incident is drawn even if the page's list leaves it out. */
  const drawn = $derived(focus && !incidents.includes(focus) ? [...incidents, focus] : incidents);
  const listed = $derived(opened.flatMap((id) => drawn.find((i) => i.id === id) ?? []));

  /** The base map's painter; without one the background is schematic. */
  let base = $state.raw<BasePainter>();
  const source = $derived(basemap ?? county.basemap);
  const info = $derived(source.info);
  /** Coordinates are WGS-84, drawn in the datum of the base map. */
  const datum = $derived<Datum>((base && info?.datum) ?? 'wgs84');

  const whole = $derived<TerritoryLayer>({ grids: bordered(county.grids), stations: county.stations, unmapped: unmapped(county.planned, bordered(county.grids)), datum });
  const territory = $derived(overlay?.ownVillages ? withoutVillages(whole) : whole);
  const callers = $derived(callersOf(county, drawn, clock.now));
  const people = $derived(colleaguesOf(county, names, focus).filter((p) => !callers.some((c) => c.person === p.position.person)));
  const calling = $derived(callers.filter((c) => c.incident === selected).map((c) => c.place));
  const live = $derived<Live>({
    incidents: drawn,
    selected,
    people,
    me,
    meWords: say('map.me'),
    movedWords: near ? '' : say('map.moved'),
    calledWords: (far) => say('map.called', { far: distanceWords(far) }),
    route: route !== undefined,
    line: line ?? [],
    goal,
    marks: { seen: say('chase.map.seen'), unseen: say('chase.map.unseen'), lastSeen: say('map.last_seen'), time: (t) => sinceWords(t, clock.now), ring: (far, beyond) => near && beyond ? [] : ringLabel(focus?.chase, far, beyond), start: ringStartWords(focus, county.gridName, clock.now) },
    now: clock.now,
    datum,
  });

  const below = new CanvasLayer((c, m, size) => drawTerritory(c, m, size, territory, readPalette(box), base), 'tilePane');
  const above = new CanvasLayer((c, m, size) => {
    const palette = readPalette(box);
    pixelsPerMetre = pixels(m, { lon: m.getCenter().lng, lat: m.getCenter().lat }, 10_000) / 10_000;
    const labels = new Labels(size);
    labels.avoid(box, (box.parentElement ?? box).querySelectorAll('.tools, .zoom, .north, .way, .note, .scale'));
    markCallers(c, m, callers, datum, palette, labels);
    overlay?.draw(c, m, datum, palette, labels);
    drawSilence(c, m, silence, datum, palette);
    if (focus) for (const layer of [drawCovered, drawNearby]) layer(c, m, focus, datum, palette, labels);
    drawLive(c, m, live, palette, labels);
    drawCallers(c, m, callers, datum, palette);
    const every = marksOf(drawn, (i) => pixelOf(m, i), selected);
    const inView = (p: Mark): boolean => p.x >= 0 && p.y >= 0 && p.x <= size.x && p.y <= size.y;
    marks = every.filter(inView);
    outside = every.filter((p) => !p.from && !inView(p)).flatMap((p) => p.all).filter(isAlarm).length;
    drawMarks(c, marks, selected, say('app.drill'), palette, labels);
    if (pin) drawPin(c, at(m, pin, datum), palette, labels);
    labelTerritory(m, territory, labels);
    labels.write(c, palette);
  }, 'overlayPane', dragPause);

  function drawnAt(p: Point): L.LatLngTuple {
    const { lat, lon } = toDatum(p, datum);
    return [lat, lon];
  }

  /** Moves the map on the page's behalf, which does not count as the person's move. */
  function steer(move: () => void): void {
    steering = true;
    move();
    steering = false;
  }

  function fit(): void {
    const close = focus && (near || !overview);
    const ground = close || near ? (overlay?.places ?? []) : [];
    const scene = near ? undefined : pointOf(focus?.place);
    const beside = scene && ground.some((p) => distance(p, scene) < besideWithin) ? [scene] : [];
    if (ground.length) return steer(() => map?.fitBounds([...ground, ...beside, ...calling].map(drawnAt), { paddingTopLeft: [24, near ? 40 : 84], paddingBottomRight: [24, 32], maxZoom: laneZoom, animate: false }));
    const places = close
      ? [pointOf(focus.place), focus.chase?.from, near ? undefined : pointOf(focus.moved_from)]
      : overlay?.places.length && !overview
        ? overlay.places
        : [...county.stations.map((s) => s.place), ...[...county.grids.grids, ...whole.unmapped].map((g) => g.place), ...incidents.map((i) => pointOf(i.place))];
    const points = [...places, ...calling, me].filter((p): p is Point => p !== undefined);
    if (!points.length) return;
    // The tools cover the top of the map.
    const options: L.FitBoundsOptions = still
      ? { paddingTopLeft: [44, 30], paddingBottomRight: [44, 58], maxZoom: 16 }
      : { paddingTopLeft: [52, 72], paddingBottomRight: [52, close ? 60 : 36], maxZoom: close ? closest : 14 };
    steer(() => map?.fitBounds(points.map(drawnAt), { ...options, animate: false }));
  }

  function all(): void {
    moved = false;
    overview = true;
    fit();
    shareView();
  }

  function shareView(): void {
    if (!map || steering) return;
    const { lng, lat } = map.getCenter();
    view = { centre: fromDatum({ lon: lng, lat }, datum), zoom: map.getZoom() };
    shared = view;
  }

  function pixelOf(m: L.Map, i: Shown): L.Point | undefined {
    const place = pointOf(i.place);
    return place && at(m, place, datum);
  }

  function click(e: L.LeafletMouseEvent): void {
    const point = fromDatum({ lon: e.latlng.lng, lat: e.latlng.lat }, datum);
    if (overlay?.tap?.(point)) return;
    const mark = markAt(marks, e.containerPoint);
    const wasOpen = listed.length > 0;
    opened = mark && mark.all.length > 1 ? mark.all.map((i) => i.id) : [];
    if (mark?.all.length === 1) select(mark.incident.id);
    if (mark || wasOpen) return;
    tapped = point;
    tap?.(tapped);
  }

  function pick(id: string): void {
    opened = [];
    select(id);
  }

  onMount(() => {
    const made = L.map(box, {
      center: start,
      zoom: 12,
      preferCanvas: true,
      attributionControl: false,
      zoomControl: false,
      trackResize: false, // the observer below does; Leaflet's own timer outlives the map
      fadeAnimation: false,
      zoomAnimation: false,
      zoomSnap: 0.25,
      minZoom: 8,
      maxZoom: 18,
      ...(still ? { dragging: false, touchZoom: false, scrollWheelZoom: false, doubleClickZoom: false, boxZoom: false, keyboard: false } : {}),
    });
    below.addTo(made);
    above.addTo(made);
    if (!still) made.on('click', click);
    made.on('movestart', () => (moved ||= !steering));
    made.on('moveend', shareView);
    made.on('moveend', () => (strayed = moved));
    map = made;
    const resized = new ResizeObserver(() => {
      steer(() => made.invalidateSize({ animate: false }));
      if (!moved) fit();
    });
    resized.observe(box);
    const recoloured = new MutationObserver(() => {
      below.redraw();
      above.redraw();
    });
    recoloured.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    return () => {
      recoloured.disconnect();
      resized.disconnect();
      made.remove();
    };
  });

  // The painter is loaded only if there is a base map.
  $effect(() => {
    const shown = info;
    if (!shown?.here) return;
    let stopped = false;
    import('./base/painter').then(
      ({ BasePainter }) => {
        if (stopped) return;
        base = new BasePainter(shown, (from, length) => source.read(shown.id, from, length), () => below.redraw());
      },
      () => undefined,
    );
    return () => {
      stopped = true;
      untrack(() => base)?.close();
      base = undefined;
    };
  });

  $effect(() => {
    void territory;
    void base;
    if (!map) return;
    below.redraw();
    if (!moved) untrack(fit);
  });

  $effect(() => {
    void live;
    void callers;
    void silence;
    void pin;
    overlay?.shows?.();
    above.redraw();
  });

  $effect(() => {
    void overlay;
    above.redraw();
    if (!map || !overlay) return;
    moved = overview = false;
    untrack(fit);
  });

  // Choosing an incident goes to it. Afterwards the map follows its place only until the person moves the map.
  const chosenID = $derived(selected);
  $effect(() => {
    if (!map || !chosenID) return;
    closest = Math.max(streetZoom, moved ? map.getZoom() : 0);
    moved = overview = false;
    untrack(fit);
  });

  const followed = $derived(`${focus?.place.lon} ${focus?.place.lat} ${focus?.chase?.event} ${Boolean(me)} ${calling.length}`);
  $effect(() => {
    void followed;
    if (!moved) untrack(fit);
  });

  $effect(() => {
    const to = view;
    if (!to || to === shared) return;
    moved = true;
    untrack(() => steer(() => map?.setView(drawnAt(to.centre), to.zoom, { animate: false })));
  });

  // The datum changes once the base map has loaded, and the pin's place on the map with it.
  const pinned = $derived(pin && `${pin.lon} ${pin.lat} ${datum}`);
  $effect(() => {
    if (!map || !pinned) return;
    moved = true;
    untrack(() => pin && pin.lon !== tapped?.lon && map?.setView(drawnAt(pin), streetZoom, { animate: false }));
  });
</script>

<section class={['frame', { still }]} aria-label={label ?? say(picking ? 'where.map.label' : 'map.label')}>
  <div bind:this={box} class="map" lang={chosen.language === 'zh' ? 'zh-CN' : 'en'}></div>
  {#if route}<p class="way">{route}</p>{/if}
  {#if !still}
    <MapTools {pixelsPerMetre} zoom={near ? undefined : (by) => map?.setZoom(map.getZoom() + by)} all={picking || (near && !strayed) ? undefined : all} outside={near ? 0 : outside} />
    {#if listed.length}{#key opened}<MarkList {county} incidents={listed} select={pick} close={() => (opened = [])} />{/key}{/if}
  {/if}
  <!-- A thumbnail has no room for the credit, and opens the map that has it. -->
  {#if base && info && !(still && near)}<p class="note">{info.credit || info.title}</p>
  {:else if !still}<p class="note">{say(info ? 'map.fetching' : county.grids.outlines?.length ? 'map.borders' : 'map.schematic')}</p>{/if}
</section>

<style>
  .frame {
    position: relative;
    height: 100%;
    min-height: 160px;
    overflow: hidden;
    isolation: isolate;
    font-size: clamp(14px, 1em, 17px);
  }
  .still {
    min-height: 0;
    pointer-events: none;
  }
  .map {
    position: absolute;
    top: 0;
    right: 0;
    bottom: 0;
    left: 0;
    background: var(--map-ground);
    font: inherit;
  }
  .way {
    position: absolute;
    left: 10px;
    bottom: 10px;
    z-index: 500;
    padding: 2px 12px;
    border-radius: 999px;
    background: var(--panel);
    box-shadow: var(--lift);
    color: var(--act);
    font-weight: 700;
    pointer-events: none;
  }
  .frame:not(.still) .way {
    bottom: 34px;
  }
  /* Nothing may cover the map's credit. */
  .still .way {
    top: 10px;
    bottom: auto;
  }
  .note {
    position: absolute;
    right: 8px;
    bottom: 6px;
    z-index: 500;
    max-width: calc(100% - 136px);
    padding: 1px 8px;
    border-radius: 4px;
    background: var(--map-ground);
    color: var(--quiet);
    pointer-events: none;
  }
  .still .note {
    max-width: calc(100% - 16px);
  }
  /* Several lines would cover a phone's map: there the credit has one, and a touch on it shows the rest. */
  @media (max-width: 600px) {
    .note {
      pointer-events: auto;
    }
    .note:hover {
      max-width: calc(100% - 16px);
    }
    .note:not(:hover) {
      overflow: hidden;
      text-overflow: ellipsis;
      white-space: nowrap;
    }
  }
</style>
