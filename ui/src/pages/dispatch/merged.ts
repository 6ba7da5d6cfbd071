import type { Category, Line, Place, Shown } from '../../lib/api/api';
import { distance, pointOf } from '../../lib/geo/geo';
import { isClosed } from '../../lib/incident/closed';

/** How many incidents were merged into one, and how many events they have received since. */
export interface MergedIn {
  n: number;
  fresh: number;
}

const isMerge = (l: Line): boolean => l.kind === 'merged' && (l.verdict ?? 'accepted') === 'accepted';

/** The events of an incident after it was merged, shown in the one that continues. */
export function linesAfterMerge(timeline: readonly Line[] | undefined): Line[] {
  const lines = timeline ?? [];
  const at = lines.map(isMerge).lastIndexOf(true);
  return at < 0 ? [] : lines.slice(at + 1).filter((l) => l.kind !== 'receipts');
}

/** How many events an incident has received after it was merged, also in earlier pages. */
export function countAfterMerge(i: Shown): number {
  const lines = i.timeline ?? [];
  const merge = i.earlier?.facts?.filter(isMerge).pop();
  return merge && !lines.some(isMerge) ? (i.earlier?.after_merge ?? 0) + linesAfterMerge([merge, ...lines]).length : linesAfterMerge(lines).length;
}

/** Summarises merged incidents by the incident that they were merged into. */
export function mergedInto(all: Iterable<Shown>): Map<string, MergedIn> {
  const out = new Map<string, MergedIn>();
  for (const i of all) {
    if (!i.merged_into) continue;
    const sum = out.get(i.merged_into) ?? { n: 0, fresh: 0 };
    out.set(i.merged_into, { n: sum.n + 1, fresh: sum.fresh + countAfterMerge(i) });
  }
  return out;
}

/** People who are responding to an incident or were assigned to it. */
export function comingTo(i: Shown): string[] {
  const coming = (i.answers ?? []).filter((a) => ['accepted', 'en_route', 'on_scene'].includes(a.step)).map((a) => a.person);
  const sent = (i.assigned ?? []).map((a) => a.person).filter((p) => !i.answers?.some((a) => a.person === p));
  return [...new Set([...coming, ...sent])];
}

/** The incidents that were merged into one, directly or through others. */
export function allMergedInto(id: string, all: readonly Shown[]): Shown[] {
  const ids = new Set([id]);
  for (const into of ids) for (const o of all) if (o.merged_into === into) ids.add(o.id);
  return all.filter((o) => o.id !== id && ids.has(o.id));
}

/**
 * The incidents that i can be merged with: the likely duplicates in their order, then its own category, then the rest, the newest
 * first. A proposal is merged with proposals only.
 */
export function mergeChoices(i: Shown, all: Iterable<Shown>, likely: string[]): Shown[] {
  const isProposal = (o: Shown): boolean => o.category === 'proposal';
  const rank = (o: Shown): number => (likely.includes(o.id) ? likely.indexOf(o.id) : likely.length + Number(o.category !== i.category));
  return [...all]
    .filter((o) => o.id !== i.id && o.cell === i.cell && o.drill === i.drill && !isClosed(o) && isProposal(o) === isProposal(i))
    .sort((a, b) => rank(a) - rank(b) || b.raised_at.localeCompare(a.raised_at));
}

/** Why a station would refuse to merge gone into kept, as in alerts.mergeLoses; undefined if it would not. */
export function mergeLoses(gone: Shown, kept: Shown, sealed: (i: Shown) => boolean, callsPublic: boolean): 'drill' | 'alarm' | 'public' | 'sealed' | 'silent' | 'department' | undefined {
  if (gone.drill !== kept.drill) return 'drill';
  if (gone.alarm.open && !kept.alarm.open) return 'alarm';
  if (gone.alarm.open && callsPublic && sealed(kept) && !sealed(gone)) return 'public';
  if (sealed(kept)) return waitsForDepartment(gone) ? 'department' : undefined;
  if (sealed(gone)) return 'sealed';
  if (gone.silent && !kept.silent) return 'silent';
  return kept.silent && waitsForDepartment(gone) ? 'department' : undefined;
}

const waitsForDepartment = (i: Shown): boolean => (i.departments ?? []).some((d) => !d.past && (!d.step || d.step === 'accepted'));

/** As in alerts/similar.go: the length of a village street, in metres. */
const streetLength = 500;

/** The open alarms at the place of a call that it can be added to: the most alike first, then the gravest, then the newest. */
export function alarmsAt(place: Place, category: Category | undefined, drill: boolean, all: Iterable<Shown>, categoryOf: (id: string) => Category | undefined): Shown[] {
  const here = pointOf(place);
  const isNear = (o: Shown): boolean => {
    const there = pointOf(o.place);
    return Boolean(place.grid && place.grid === o.place.grid) || Boolean(here && there && distance(here, there) <= streetLength);
  };
  // As in intake.mayJoin.
  const silencesVillage = (o: Shown): boolean => Boolean(category?.alarm && !category.police_only && (o.sealed || categoryOf(o.category)?.police_only));
  const fits = (o: Shown): boolean => !o.held && !silencesVillage(o) && (!category?.sealed || Boolean(o.sealed));
  const takes = (o: Shown): boolean => o.alarm.open && o.drill === drill && Boolean(o.may?.includes('merged'));
  const differs = (o: Shown): number => Number(o.category !== category?.id) + Number(Boolean(o.chase) !== Boolean(category?.search));
  if (category?.test || category?.id === 'proposal') return [];
  return [...all].filter((o) => takes(o) && isNear(o) && fits(o)).sort((a, b) => differs(a) - differs(b) || a.grade - b.grade || b.raised_at.localeCompare(a.raised_at));
}
