import { untrack } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import type { Nearby, NearbyKind, Shown } from '../api/api';
import { Problem } from '../api/client';
import type { Desk } from './desk.svelte';

/** What decides which landmarks are near. An alarm's frame says as much before its incident has arrived. */
export type Located = Pick<Shown, 'id' | 'category' | 'place' | 'chase'>;

/** The shapes in a square of 24, for lists and maps: a hydrant, a drop, and a heart with a flash. Fill them even-odd. */
export const nearbyShapes: Record<NearbyKind, string> = {
  hydrant: 'M11 1h2v2.1a5 5 0 0 1 4 4.4h1.5v2H17V11h4v5h-4v4h2v3H5v-3h2v-4H3v-5h4V9.5H5.5v-2H7a5 5 0 0 1 4-4.4zM12 11.3a2.2 2.2 0 1 0 0 4.4a2.2 2.2 0 1 0 0-4.4z',
  pond: 'M12 1c4 6 8 9.5 8 14a8 8 0 0 1-16 0c0-4.5 4-8 8-14z',
  aed: 'M12 22C5 17 1 13 1 8.5A5.8 5.8 0 0 1 12 5.5a5.8 5.8 0 0 1 11 3C23 13 19 17 12 22zM13.5 7L8 13.5h3.5l-1 5L16 11.5h-3.5z',
};

/** How many answers a page keeps, and how soon it asks again after a failure, in ms. */
const [kept, retry] = [50, 5_000];

/** The answers by what they are for, each with the rules and the territory under which it was asked for. */
const answers = new SvelteMap<string, { under: string; nearby: Nearby }>();

const keyOf = ({ id, category, place, chase }: Located): string => JSON.stringify([id, category, place.lon, place.lat, place.radius, chase?.raise ? undefined : chase?.from]);

/** What a screen has loaded for the incident as it is now. After a correction that is nothing, until the station has answered. */
export const loadedNearby = (i: Located): Nearby | undefined => answers.get(keyOf(i))?.nearby;

function keep(key: string, under: string, nearby: Nearby): void {
  answers.set(key, { under, nearby });
  for (const old of [...answers.keys()].slice(0, -kept)) answers.delete(old);
}

/**
 * Loads the hydrants, ponds and defibrillators near an incident, and keeps them while the link is lost. Nothing is requested if
 * the county has none that fit, as at an older station. Call it while a component initialises.
 */
export function nearbyOf(desk: () => Desk, incident: () => Located): { readonly value: Nearby | undefined } {
  const key = $derived(keyOf(incident()));
  const under = $derived.by(() => {
    const { county } = desk();
    const kinds = (county.category(incident().category)?.nearby ?? []).filter((kind) => county.grids.nearby?.[kind]);
    return kinds.length ? `${county.grids.version} ${kinds.join()}` : '';
  });
  let failures = $state(0);

  $effect(() => {
    const [asked, then] = [key, under];
    void failures;
    if (!then) return void untrack(() => answers.delete(asked));
    if (desk().feed.state !== 'up' || untrack(() => answers.get(asked)?.under) === then) return;
    let wanted = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    untrack(() => desk().client.get<Nearby>(`/v1/incidents/${incident().id}/nearby`)).then(
      (nearby) => wanted && keep(asked, then, nearby),
      (e: unknown) => {
        if (wanted && !(e instanceof Problem && [403, 404].includes(e.status))) timer = setTimeout(() => failures++, retry);
      },
    );
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  });

  return {
    get value() {
      return answers.get(key)?.nearby;
    },
  };
}
