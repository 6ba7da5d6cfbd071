import type { Route, Place, Point } from '../../lib/api/api';
import { estimateTravel } from '../../lib/geo/eta';
import type { Desk } from '../../lib/desk/desk.svelte';
import { distance, pointOf } from '../../lib/geo/geo';
import { has, policeRoles } from '../../lib/session/session.svelte';
import { say } from '../../words/words.svelte';
import { nearMetres, placeOf } from '../../lib/desk/where';

/** The way to a place. */
export interface RouteSummary {
  /** For example "8 minutes on foot". */
  readonly words: string | undefined;
  /** The roads; undefined for a straight line. */
  readonly line: [lon: number, lat: number][] | undefined;
}

/** Three decimals of a degree are about 100 m: somebody who is walking needs no new route at every step. */
const decimals = 3;

/**
 * The way from the desk's person to a place: by road once the station has found a route, until then estimated from the
 * distance. Call it while a component initialises.
 */
export function routeTo(desk: () => Desk, place: () => Place | undefined): RouteSummary {
  let found = $state.raw<{ from: string; road: Route }>();
  const estimate = $derived.by(() => {
    const [me, to] = [placeOf(desk()), pointOf(place())];
    return me && to && distance(me, to) >= nearMetres ? { me, to, ...estimateTravel(me, to, has(desk().session.person, policeRoles)) } : undefined;
  });
  const query = $derived(estimate && desk().county.basemap.info?.here ? `/v1/way?from=${near(estimate.me)}&to=${estimate.to.lon},${estimate.to.lat}` : '');
  const road = $derived(found?.from === query && found.road.road ? found.road : undefined);

  $effect(() => {
    const from = query;
    if (!from) return;
    desk().client.get<Route>(from).then(
      (answer) => {
        if (from === query) found = { from, road: answer };
      },
      () => undefined,
    );
  });

  return {
    get words() {
      const { by, minutes } = road ?? estimate ?? {};
      return by && minutes !== undefined ? say(`phone.way.${by}`, { n: Math.max(1, Math.round(minutes)) }) : undefined;
    },
    get line() {
      return road?.line.filter((p) => p !== null);
    },
  };
}

const near = (p: Point): string => `${p.lon.toFixed(decimals)},${p.lat.toFixed(decimals)}`;
