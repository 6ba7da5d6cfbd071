/** The filters, named as in the API; empty means no restriction. */
export interface Asked {
  q: string;
  from: string;
  to: string;
  category: string;
  grade: string;
  level: string;
  status: string;
  township: string;
  village: string;
  station: string;
  drill: 'without' | 'with' | 'only';
  sealed?: 'without';
}

export const nothing: Asked = {
  q: '', from: '', to: '', category: '', grade: '', level: '', status: '', township: '', village: '', station: '', drill: 'without',
};

/** The filters that figures support. */
const ofFigures: readonly (keyof Asked)[] = ['from', 'to', 'category', 'grade', 'level', 'township', 'village', 'station', 'sealed'];

/** The filters without those that only a search has. */
export const spanOf = (asked: Asked): Asked => ({ ...asked, q: '', status: '', drill: 'without' });

function query(asked: Asked, names: readonly (keyof Asked)[]): URLSearchParams {
  const out = new URLSearchParams();
  for (const name of names) if (asked[name]) out.set(name, asked[name]);
  return out;
}

export function findPath(asked: Asked, after = '', file = ''): string {
  const params = query(asked, Object.keys(asked) as (keyof Asked)[]);
  if (after) params.set('after', after);
  return `/v1/history${file}?${params}`;
}

export function figuresPath(asked: Asked, file = ''): string {
  return `/v1/reports/figures${file}?${query(asked, ofFigures)}`;
}

export function coveragePath(asked: Asked): string {
  return `/v1/reports/coverage.csv?${query(asked, ofFigures)}`;
}

/** Formats seconds: 75 → 1:15, 3 h → 3:00:00, 3 d 4 h → 76:00:00. */
export function took(seconds: number): string {
  const s = Math.round(seconds);
  const pad = (n: number): string => String(n).padStart(2, '0');
  const [h, m] = [Math.floor(s / 3600), Math.floor(s / 60) % 60];
  return h ? `${h}:${pad(m)}:${pad(s % 60)}` : `${m}:${pad(s % 60)}`;
}
