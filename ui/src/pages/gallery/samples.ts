import type { Line } from '../../lib/api/api';
import type { County } from '../../lib/county/county.svelte';
import type { Desk } from '../../lib/desk/desk.svelte';
import type { Item, ItemState } from '../../lib/outbox/item';
import type { Photos } from '../../lib/outbox/photos.svelte';
import type { Sound } from '../../lib/sound/sound.svelte';

// Sample data in the shape that components expect. Nothing is sent.

const minute = 60_000;
const now = Date.now();
const ago = (minutes: number): string => new Date(now - minutes * minute).toISOString();
const nothing = (): void => undefined;
export const names = { li: '李静', ma: '马军', chen: '陈亮', lin: '林晓' };

export const county = {
  station: 'hancun',
  stationName: () => '韩村镇派出所',
  gridName: (id: string) => id,
  nameOf: (id: keyof typeof names) => names[id] ?? id,
  category: () => undefined,
  grids: { grids: [] },
  cells: [],
  skills: [],
  incidents: new Map(),
} as unknown as County;

export const photos = {} as Photos;

/** A desk with the fields that the bars read. */
function desk(feed: object, session: object = {}): Desk {
  return {
    county,
    feed: { base: window.location.origin, downSince: 0, lastMessageAt: now, retryNow: nothing, ...feed },
    session,
    renewal: { due: false },
    sound: { play: nothing },
    outbox: { items: [], forget: nothing },
    notices: [],
    unreferred: [],
    dismiss: nothing,
  } as unknown as Desk;
}

export const connected = desk({ state: 'up', lastMessageAt: now + 60 * minute });
export const cut = desk({ state: 'down', downSince: now - minute, lastMessageAt: now - minute });
export const ending = desk({ state: 'up', lastMessageAt: now + 60 * minute }, { ending: true, expires: new Date(now + 5 * minute).toISOString() });
export const refused = {
  ...connected,
  notices: [{ id: 'n', incident: '', code: 'assigned_already', reason: '已派马军', by: 'li', at: ago(1) }],
  unreferred: [],
} as unknown as Desk;

const sound = (more: object): Sound => ({ locked: false, mutedUntil: 0, muteReason: '', unlock: nothing, unmute: nothing, play: nothing, ...more }) as unknown as Sound;
export const silent = sound({ locked: true, unheard: true });
export const muted = sound({ mutedUntil: now + 8 * minute, muteReason: '李静' });

const item = (state: ItemState, more: object = {}): Item => ({ id: state, person: '', path: '', body: { kind: 'note' }, made: now + 60 * minute, state, durable: true, tries: 0, ...more }) as Item;
export const items: Item[] = [
  item('saved'),
  item('taken', { kept: { here: true } }),
  item('taken', { kept: { here: true, near: 3 } }),
  item('taken', { kept: { here: true, near: 3, recorded: true } }),
  item('saved', { made: now - minute }),
  item('refused', { problem: { code: 'assigned_already', detail: '已派马军' } }),
];

const line = (kind: Line['kind'], minutes: number, by: string, more: object = {}): Line => ({ kind, at: ago(minutes), told_at: ago(minutes), by, body: {}, event: kind, station: 'hancun', ...more }) as unknown as Line;
export const lines: Line[] = [
  line('raised', 9, 'lin', { index: 101 }),
  line('registered', 8, 'li', { index: 102 }),
  line('accepted', 6, 'ma', { index: 103 }),
  line('on_scene', 1, 'ma', { provisional: true }),
  line('resolved', 1, 'lin', { index: 104, verdict: 'refused', lost: { by: 'li', at: ago(2), event: '' } }),
];

export const people = [
  { name: '马军', step: 'on_scene' },
  { name: '陈亮', step: 'en_route', due: new Date(now + 4 * minute).toISOString() },
  { role: 'volunteer', step: 'accepted' },
];
