import type { Shown } from '../api/api';

/**
 * A village's box knows only the village of a sealed incident. An officer whose phone changes to that box on his way keeps the
 * exact place that a post has shown him, unless the desk has corrected it since.
 */
export function withKnownPlace(shown: Shown, before: Shown | undefined): Shown {
  if (!shown.village_only || !before || before.village_only) return shown;
  const sameReport = before.category === shown.category && before.correction === shown.correction;
  return sameReport ? { ...shown, place: before.place, village_only: false } : shown;
}
