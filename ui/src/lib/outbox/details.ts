import type { Dropped, ProblemBody, RaiseBody } from '../api/api';

// No alarm fails on a detail. A station drops what it cannot use, but it refuses a request that breaks the API's limits, and
// an older station refuses a vague position. The page then leaves the detail out and sends the alert again.

/** The API's limits in characters. maxlength does not hold them: some input methods type past it. */
const [maxNote, maxPlaceWords] = [2000, 200];

const cut = (text: string, most: number): string => [...text].slice(0, most).join('');

/** The alert without the detail that it was refused for; undefined if the refusal is not about a detail. */
export function withoutDetail(alert: RaiseBody, refusal: ProblemBody): { alert: RaiseBody; dropped: Dropped } | undefined {
  const less = JSON.parse(JSON.stringify(alert)) as RaiseBody;
  const dropped = drop(less, refusal.where ?? '');
  return dropped && JSON.stringify(less) !== JSON.stringify(alert) ? { alert: less, dropped } : undefined;
}

function drop(alert: RaiseBody, where: string): Dropped | undefined {
  const { note, place = {} } = alert;
  switch (where) {
    case 'body.note':
      if (note) alert.note = cut(note, maxNote);
      return { text: true };
    case 'body.place.words':
      if (place.words) place.words = cut(place.words, maxPlaceWords);
      return { text: true };
    case 'body.outside_number':
      delete alert.outside_number;
      return { text: true };
    case 'body.place.radius':
      delete place.radius;
      // An older station has a place of its own for residents only; for others a vague point is better than none.
      if (alert.source !== 'resident') return {};
      delete place.lon;
      delete place.lat;
      return { position: true };
  }
  return undefined;
}
