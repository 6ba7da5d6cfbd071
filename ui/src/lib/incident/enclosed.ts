import type { Line } from '../api/api';

// What an event names beside its words.

interface Enclosing {
  photo?: string;
  voice?: string;
  card?: { photo?: string };
  evidence?: { kind: string; sha256?: string }[];
}

const named = (l: Pick<Line, 'body'>, kind: 'photo' | 'voice'): string[] => {
  const body = (l.body ?? {}) as Enclosing;
  const shown = (body.evidence ?? []).filter((e) => e.kind === kind).map((e) => e.sha256);
  return [...new Set([body[kind], kind === 'photo' ? body.card?.photo : '', ...shown])].filter((h): h is string => Boolean(h));
};

/** The hashes of an event's photos. */
export const photosOf = (l: Pick<Line, 'body'>): string[] => named(l, 'photo');

/** The hashes of an event's voice messages. */
export const voicesOf = (l: Pick<Line, 'body'>): string[] => named(l, 'voice');
