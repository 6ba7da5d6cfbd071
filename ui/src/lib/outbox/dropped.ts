import type { Item } from './item';
import { say } from '../../words/words.svelte';

/** Says which details an alert was taken without, its photo and voice message among them; empty if it is complete. */
export function droppedWords(alert: Item | undefined, outbox: Item[]): string {
  if (alert?.state !== 'taken' || alert.path !== '/v1/alerts') return '';
  const following = outbox.filter((i) => i.path.includes(`/${alert.incident}/`));
  const dropped = { ...alert.dropped, photo: following.some((i) => i.photoLost), voice: following.some((i) => i.voiceLost) };
  const details = (['position', 'text', 'answers', 'caller', 'photo', 'voice'] as const).filter((d) => dropped[d]);
  return details.length ? say('dropped.sent', { details: details.map((d) => say(`dropped.${d}`)).join(' ') }) : '';
}
