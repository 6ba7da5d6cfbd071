import type { Category, Shown } from '../../lib/api/api';
import { descriptionLines } from '../../lib/county/description';
import { latestWords } from '../../lib/talk/news';
import { cardWords } from '../../words/cards.svelte';
import { categoryWords } from '../../words/phrases';
import { isMissing } from '../../words/texts';

/**
 * What happened, for a row of a list: what was last reported if the person may read it, else whom to look for, else the clue
 * card. Empty if that only repeats the category. A sealed incident has its card alone, since opening it is recorded.
 */
export function happened(i: Shown, category: Category | undefined): string {
  const described = i.chase ? descriptionLines(category, i.description?.answers).join(' · ') : '';
  const said = i.sealed || category?.sealed ? [] : [latestWords(i), i.mine?.note, i.note, described];
  const words = said.find((t) => t && !isMissing(t)) ?? cardWords(i.card.what);
  return words === categoryWords(category, i.category) ? '' : words;
}
