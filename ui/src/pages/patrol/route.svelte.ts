import { untrack } from 'svelte';
import type { Route, Place, Point, Shown } from '../../lib/api/api';
import { minutesLeft, type Travel } from '../../lib/geo/eta';
import type { Desk } from '../../lib/desk/desk.svelte';
import { distance, pointOf } from '../../lib/geo/geo';
import { clock } from '../../lib/time/clock.svelte';
import { say } from '../../words/words.svelte';
import { nearMetres, placeOf } from '../../lib/desk/where';

/** The way to a place. */
export interface RouteSummary {
  /** For example "8 minutes on foot". Empty: no station has given minutes. Undefined: there is no way to show. */
  readonly words: string | undefined;
  /** The roads; undefined for a straight line. */
  readonly line: [lon: number, lat: number][] | undefined;
}

/** Three decimals of a degree are about 100 m: somebody who is walking needs no new route at every step. */
const decimals = 3;
const modes: Record<Travel, Route['by']> = { foot: 'foot', e_trike: 'ride', car: 'drive' };

/** When and how this person arrives, as the station tells the desk and the reporter. */
export const ownArrival = (desk: Desk, i: Shown): { due?: string; travel?: Travel } | undefined =>
  i.responders?.find((p) => p.person && p.person === desk.session.person?.id) ?? i.mine;

/**
 * The way from the desk's person to a place. Only stations count minutes: once the person has set off for `incident`, they are
 * those that everybody else reads. Call it while a component initialises.
 */
export function routeTo(desk: () => Desk, place: () => Place | undefined, incident?: () => Shown | undefined): RouteSummary {
  let found = $state.raw<{ goal: string; way: Route }>();
  const ends = $derived.by(() => {
    const [me, to] = [placeOf(desk()), pointOf(place())];
    return me && to && distance(me, to) >= nearMetres ? { me, to } : undefined;
  });
  const promised = $derived.by(() => {
    const i = incident?.();
    return i && ownArrival(desk(), i);
  });
  const travel = $derived(promised?.travel ?? desk().own.travel);
  const goal = $derived(ends ? `to=${ends.to.lon},${ends.to.lat}${travel ? `&by=${modes[travel]}` : ''}` : '');
  const start = $derived(ends && near(ends.me));
  const way = $derived(found?.goal === goal ? found.way : undefined);

  $effect(() => {
    const [asked, me] = [goal, untrack(() => ends?.me)];
    if (!start || !me) return;
    let latest = true;
    void desk().client.get<Route>(`/v1/way?from=${me.lon},${me.lat}&${asked}`).catch(() => undefined).then((answer) => {
      if (latest) found = answer && { goal: asked, way: answer };
    });
    return () => (latest = false);
  });

  return {
    get words() {
      if (!ends) return undefined;
      const by = travel ? modes[travel] : way?.by;
      const minutes = minutesLeft({ step: 'en_route', due: promised?.due }, clock.now) ?? way?.minutes;
      return by && minutes !== undefined ? say(`phone.way.${by}`, { n: Math.max(1, minutes) }) : '';
    },
    get line() {
      return way?.road ? way.line.filter((p) => p !== null) : undefined;
    },
  };
}

const near = (p: Point): string => `${p.lon.toFixed(decimals)},${p.lat.toFixed(decimals)}`;
