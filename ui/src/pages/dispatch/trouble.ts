import type { Cell, Mesh } from '../../lib/api/api';

/** What a station may be short of today, the worst first: its telephone line, its budget, its SIM card's limit, or the share of a kind of source. */
const shortOf = ['down', 'used_up', 'card_limit', 'low', 'lifelines', 'inputs', 'phones'] as const;

/** Problems of the mesh that dispatchers can act on or need to know. */
export type Trouble =
  | { what: 'expelled'; station: string; at: string }
  | { what: 'disk.error' }
  | { what: 'disk.low'; free: number }
  | { what: 'leaderless'; cell: string }
  | { what: 'stands'; cell: string; why: string }
  | { what: 'shortage'; short: (typeof shortOf)[number]; at: [station: string, ways: string[]][] };

/** How long an expulsion is shown while the place has no new box, in ms: within a week everybody who shares the desk has read it. */
export const expelledFor = 7 * 24 * 3600_000;

/** A cell counts as leaderless only if it had no leader in the previous answer either: elections take a second. */
export function troubles(mesh: Mesh | undefined, before: Mesh | undefined, cells: Cell[], now: number): Trouble[] {
  if (!mesh) return [];
  const expelled = mesh.gone.filter((g) => g.why === 'expelled' && !g.successor && now - Date.parse(g.at) < expelledFor);
  const latest = new Map(expelled.sort((a, b) => Date.parse(a.at) - Date.parse(b.at)).map((g) => [g.name || g.station, g.at]));
  const out = [...latest].map(([station, at]): Trouble => ({ what: 'expelled', station, at }));
  if (mesh.disk.error) out.push({ what: 'disk.error' });
  else if (mesh.disk.level !== 'roomy') out.push({ what: 'disk.low', free: mesh.disk.free });
  const without = (m: Mesh | undefined, cell: string): boolean => m?.cells.some((c) => c.cell === cell && !c.leader) ?? false;
  for (const c of mesh.cells) {
    if (!cells.some((x) => x.cell === c.cell)) continue; // the cell was merged and has no leader any more
    if (c.error) out.push({ what: 'stands', cell: c.cell, why: c.error });
    else if (without(mesh, c.cell) && without(before, c.cell)) out.push({ what: 'leaderless', cell: c.cell });
  }
  return [...out, ...shortages(mesh)];
}

/** One line for each kind of shortage, with all its ways and stations: false alarms must not push the queue off the screen. */
function shortages(mesh: Mesh): Trouble[] {
  return shortOf.flatMap((short) => {
    const ways = new Map<string, string[]>();
    for (const s of mesh.shortages ?? []) {
      if (s.what === short) ways.set(s.station, [...(ways.get(s.station) ?? []), s.way]);
    }
    return ways.size ? [{ what: 'shortage', short, at: [...ways] }] : [];
  });
}
