import type { NamedArea, StationInfo } from '../../lib/api/api';
import { withVillage } from '../../lib/geo/gridat';
import { say } from '../../words/words.svelte';

/** An area with what lies around it. label names it outside the tree: every village has a first grid. */
export interface Branch extends NamedArea {
  label: string;
  township: string;
  /** The village that it is, or in which it lies. */
  village: NamedArea | undefined;
}

/** A row of the tab: a village with its grids and streets, or a station that does not stand for a village. */
export interface Entry {
  id: string;
  name: string;
  township: string;
  station?: StationInfo | undefined;
  village?: Branch;
  parts: Branch[];
}

const order = new Intl.Collator('zh', { numeric: true });

/** The areas in the order of the tree: townships and villages by name, grids and streets as they were entered. */
export function branches(areas: NamedArea[]): Branch[] {
  const children = new Map<string, NamedArea[]>();
  for (const a of areas) children.set(a.parent ?? '', [...(children.get(a.parent ?? '') ?? []), a]);
  function below(parent: string, township: string, around?: NamedArea): Branch[] {
    const all = children.get(parent) ?? [];
    return (around ? all : all.sort((a, b) => order.compare(a.name, b.name))).flatMap((a) => {
      const label = a.name === around?.name ? say('villages.of', { name: a.name, township: say('areas.kind.grid') }) : withVillage({ name: a.name, village: around?.name ?? '' });
      const own = { ...a, label, township: a.kind === 'township' ? a.name : township, village: around ?? (a.kind === 'village' || a.kind === 'grid' ? a : undefined) };
      return [...(a.kind === 'county' ? [] : [own]), ...below(a.id, own.township, own.village)];
    });
  }
  return below('', '');
}

/** Every village once, with its first station, and then the other stations of its township. A post has the streets of its grounds. */
export function entries(tree: Branch[], stations: StationInfo[]): Entry[] {
  const left = new Map(stations.map((s) => [s.id, s]));
  const villages: Entry[] = [];
  for (const a of tree.filter((one) => one.village)) {
    if (a.village?.id !== a.id) {
      villages[villages.length - 1]?.parts.push(a);
      continue;
    }
    const station = a.kind === 'village' ? left.get(a.stations?.[0] ?? '') : stations.find((s) => s.name === a.name);
    left.delete(station?.id ?? '');
    villages.push({ id: a.id, name: a.name, township: a.township || (station?.township ?? ''), station, village: a, parts: [] });
  }
  const others = [...left.values()].map((station) => ({ id: `station ${station.id}`, name: station.name, township: station.township, station, parts: [] }));
  return [...villages, ...others].sort((a, b) => order.compare(a.township, b.township));
}
