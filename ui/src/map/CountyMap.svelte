<script lang="ts">
  import L from 'leaflet';
  import 'leaflet/dist/leaflet.css';
  import { onMount, untrack } from 'svelte';
  import type { Point, Shown, SilentSpot } from '../lib/api';
  import { clock, timeOf } from '../lib/clock.svelte';
  import type { County } from '../lib/county.svelte';
  import { fromDatum, toDatum, type Datum } from '../lib/datum';
  import { pointOf } from '../lib/geo';
  import { distanceWords } from '../words/phrases';
  import { markWords } from '../words/positions';
  import { chosen, say } from '../words/words.svelte';
  import type { BasePainter } from './base/painter';
  import { CanvasLayer } from './canvas';
  import { at, drawTerritory, labelTerritory, type TerritoryLayer } from './territory';
  import { Labels } from './labels';
  import { drawLive, hit, type Live } from './live';
  import { readPalette } from './palette';
  import { drawPin } from './pin';
  import { drawSilence } from './silence';

  const {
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
    pin,
    label,
  }: {
    county: County;
    incidents: Shown[];
    selected?: string | undefined;
    me?: Point | undefined;
    /** Write people's names beside them: only for roles that may know them. */
    names?: boolean;
    /** Fit the map to the selected incident and this person instead of the whole county: for small screens. */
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
    /** A place that is being chosen; the map goes to it unless it was tapped. */
    pin?: Point | undefined;
    /** The map's accessible name, if it is not the page's main map. */
    label?: string;
  } = $props();

  /** The initial view before any data has arrived. */
  const start: L.LatLngTuple = [39.32, 116.5];

  let box: HTMLElement;
  let map = $state.raw<L.Map>();
  /** Until somebody moves the map, it keeps fitting its contents. */
  let moved = false;
  let tapped: Point | undefined;

  /** The base map's painter; without one the background is schematic. */
  let base = $state.raw<BasePainter>();
  const info = $derived(county.basemap.info);
  /** Coordinates are WGS-84, drawn in the datum of the base map. */
  const datum = $derived<Datum>((base && info?.datum) ?? 'wgs84');

  const territory = $derived<TerritoryLayer>({ grids: county.grids, stations: county.stations, datum });
  const live = $derived<Live>({
    incidents,
    selected,
    people: [...county.positions.values()].map((position) => ({
      position,
      name: names ? markWords(county.nameOf(position.person), position, clock.now) : '',
    })),
    me,
    meWords: say('map.me'),
    route: Boolean(route),
    line: line ?? [],
    marks: { seen: say('chase.map.seen'), unseen: say('chase.map.unseen'), time: (t) => timeOf(t, clock.now), ring: (far) => say('chase.ring', { far: distanceWords(far) }) },
    drillWords: say('app.drill'),
    now: clock.now,
    datum,
  });

  const below = new CanvasLayer((c, m, size) => drawTerritory(c, m, size, territory, readPalette(box), base), 'tilePane');
  const above = new CanvasLayer((c, m, size) => {
    const palette = readPalette(box);
    const labels = new Labels(size);
    drawSilence(c, m, silence, datum, palette);
    drawLive(c, m, live, palette, labels);
    if (pin) drawPin(c, at(m, pin, datum), palette, labels);
    labelTerritory(m, territory, labels);
    labels.write(c, palette);
  }, 'overlayPane');

  function drawnAt(p: Point): L.LatLngTuple {
    const { lat, lon } = toDatum(p, datum);
    return [lat, lon];
  }

  function fit(): void {
    const chosen = near ? (incidents.find((i) => i.id === selected) ?? county.incidents.get(selected ?? '')) : undefined;
    const all = chosen
      ? [pointOf(chosen.place), chosen.chase?.from]
      : [...county.stations.map((s) => s.place), ...county.grids.grids.map((g) => g.place), ...incidents.map((i) => pointOf(i.place))];
    const points = [...all, me].filter((p): p is Point => p !== undefined);
    if (!map || !points.length) return;
    map.fitBounds(
      points.map(drawnAt),
      // The tools cover the top of the map.
      still ? { paddingTopLeft: [44, 30], paddingBottomRight: [44, 58], maxZoom: 16, animate: false } : { paddingTopLeft: [52, 60], paddingBottomRight: [52, 36], maxZoom: 14, animate: false },
    );
  }

  function all(): void {
    moved = false;
    fit();
  }

  function zoom(by: number): void {
    moved = true;
    map?.setZoom(map.getZoom() + by);
  }

  function click(e: L.LeafletMouseEvent): void {
    if (!map) return;
    const id = hit(map, live, e.containerPoint);
    if (id) return select(id);
    tapped = fromDatum({ lon: e.latlng.lng, lat: e.latlng.lat }, datum);
    tap?.(tapped);
  }

  onMount(() => {
    const made = L.map(box, {
      center: start,
      zoom: 12,
      preferCanvas: true,
      attributionControl: false,
      zoomControl: false,
      fadeAnimation: false,
      zoomAnimation: false,
      zoomSnap: 0.25,
      minZoom: 8,
      maxZoom: 18,
      ...(still ? { dragging: false, touchZoom: false, scrollWheelZoom: false, doubleClickZoom: false, boxZoom: false, keyboard: false } : {}),
    });
    if (!still) L.control.scale({ imperial: false, position: 'bottomleft' }).addTo(made);
    below.addTo(made);
    above.addTo(made);
    if (!still) made.on('click', click);
    made.on('dragstart', () => (moved = true));
    box.addEventListener('wheel', () => (moved = true), { passive: true });
    map = made;
    const resized = new ResizeObserver(() => {
      made.invalidateSize({ animate: false });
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
        base = new BasePainter(shown, (from, length) => county.basemap.read(shown.id, from, length), () => below.redraw());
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
    void silence;
    void pin;
    above.redraw();
  });

  const pinKey = $derived(pin && `${pin.lon} ${pin.lat}`);
  $effect(() => {
    if (!map || !pinKey) return;
    moved = true;
    untrack(() => pin && pin.lon !== tapped?.lon && map?.setView(drawnAt(pin), 15, { animate: false }));
  });

  // Pans to an incident that was selected elsewhere, unless it is already visible.
  $effect(() => {
    const place = pointOf(county.incidents.get(selected ?? '')?.place);
    if (map && place && !map.getBounds().contains(drawnAt(place))) {
      moved = true;
      map.panTo(drawnAt(place), { animate: false });
    }
  });
</script>

<section class="frame" class:still aria-label={label ?? say('map.label')}>
  <div bind:this={box} class="map" lang={chosen.language === 'zh' ? 'zh-CN' : 'en'}></div>
  {#if route}<p class="way">{route}</p>{/if}
  {#if !still}
    <div class="north" aria-hidden="true">
      <svg viewBox="0 0 20 28"><path d="M10 1 17 22l-7-5-7 5z" /></svg>{say('map.north')}
    </div>
    <div class="tools">
      <button type="button" aria-label="+" onclick={() => zoom(1)}>＋</button>
      <button type="button" aria-label="−" onclick={() => zoom(-1)}>－</button>
      <button type="button" onclick={all}>{say('map.fit')}</button>
    </div>
  {/if}
  {#if base && info}<p class="note">{info.credit || info.title}</p>
  {:else if !still}<p class="note">{say(info ? 'map.fetching' : 'map.schematic')}</p>{/if}
</section>

<style>
  .frame {
    position: relative;
    height: 100%;
    min-height: 160px;
    overflow: hidden;
    isolation: isolate;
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
    font-family: inherit;
  }
  .north {
    position: absolute;
    top: 8px;
    left: 10px;
    z-index: 500;
    display: flex;
    flex-direction: column;
    align-items: center;
    font-size: 13px;
    font-weight: 700;
    pointer-events: none;
  }
  .north svg {
    width: 18px;
    height: 26px;
    fill: var(--ink);
  }
  .tools {
    position: absolute;
    top: 8px;
    right: 8px;
    z-index: 500;
    display: flex;
    gap: 6px;
  }
  .tools button {
    padding: 4px 10px;
    font-weight: 700;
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
  /* Nothing may cover the map's credit, however long it is. */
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
    background: var(--ground);
    color: var(--quiet);
    font-size: 12px;
    pointer-events: none;
  }
  .still .note {
    max-width: calc(100% - 16px);
  }
  .map :global(.leaflet-control-scale-line) {
    background: var(--ground);
    border-color: var(--ink);
    color: var(--ink);
    text-shadow: none;
  }
</style>
