<script lang="ts">
  import { untrack } from 'svelte';
  import type { Category, Action, Shown } from '../../lib/api/api';
  import { mayMessage } from '../../lib/talk/conversation.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { asksLastSeen, withoutLastSeen } from '../../lib/county/lastseen';
  import type { Item } from '../../lib/outbox/outbox.svelte';
  import { villageReads } from '../../lib/county/categories';
  import { chosen, say } from '../../words/words.svelte';
  import { soughtQuestion } from './sought';

  // Asks the reporter for more details, first those that helpers see. Each field states who will read it.
  const props: { desk: Desk; id: string; i: Shown | undefined; category: Category | undefined; /** a description to confirm or change */ offer: string; close: () => void } = $props();
  // The form belongs to one incident and starts with its current values.
  const { desk, id, i, category, offer, close } = untrack(() => props);

  type Question = NonNullable<Category['asks']>[number];

  /** The maximum length of an answer in characters, as in the rules. */
  const maxLength = 200;

  const known: Record<string, string> = { ...i?.told, ...i?.description?.answers };
  const asks = (withoutLastSeen(category, asksLastSeen(i), known)?.asks ?? []).filter((q) => !q.chooses); // chosen with the report
  // A kiosk does not change what the reporter has answered on her phone.
  const may = (kind: Action['kind']): boolean => i?.may?.includes(kind) ?? true;
  const open = asks.filter((q) => q.public && may('described'));
  const kept = asks.filter((q) => !q.public && may('asked'));
  const standing = (of: Question[]): Record<string, string> => Object.fromEntries(of.map((q) => [q.id, known[q.id] ?? '']));
  const sought = soughtQuestion(category)?.id ?? '';
  const offered = Boolean(offer) && !known[sought];
  const withOffer = (answers: Record<string, string>): Record<string, string> => (offered ? { ...answers, [sought]: offer.replace(/\s+/g, ' ').slice(0, maxLength) } : answers);
  const shown = new Draft(`kiosk.shown.${id}`, withOffer(standing(open)));
  const asked = new Draft(`kiosk.asked.${id}`, standing(kept));
  const note = new Draft(`kiosk.note.${id}`, { words: '' });

  const fresh = (d: Draft<Record<string, string>>): Record<string, string> =>
    Object.fromEntries(Object.entries(d.value).map(([q, a]) => [q, a.trim()] as const).filter(([q, a]) => a !== (known[q] ?? '')));
  const tell = (action: Action): Promise<Item> => desk.do(id, action);

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    const [described, answered, words] = [fresh(shown), fresh(asked), note.value.words.trim()];
    if (Object.keys(described).length) shown.sent(tell({ kind: 'described', answers: described }));
    if (Object.keys(answered).length) asked.sent(tell({ kind: 'asked', answers: answered }));
    if (words) note.sent(tell({ kind: 'note', words }));
    close();
  }
</script>

{#snippet field(q: Question, answers: Record<string, string>, who: string, whole = false)}
  <label>
    {q.name[chosen.language]} <small class="quiet">{who}</small>
    {#if q.choices?.length}
      <select bind:value={answers[q.id]}>
        <option value="">{say('asks.pick')}</option>
        {#each q.choices as c (c.id)}<option value={c.id}>{c.name[chosen.language]}</option>{/each}
      </select>
    {:else if whole}
      <!-- All of it must be in sight before it is published. -->
      <textarea rows={Math.ceil(Math.min(offer.length, maxLength) / 16)} bind:value={answers[q.id]} maxlength={maxLength}></textarea>
    {:else}
      <input bind:value={answers[q.id]} maxlength={maxLength} autocomplete="off" />
    {/if}
  </label>
{/snippet}

<form onsubmit={submit}>
  {#each open as q (q.id)}
    {@const offers = offered && q.id === sought}
    {#if offers}<p class="notice">{say('kiosk.offer.check')}</p>{/if}
    {@render field(q, shown.value, say('kiosk.seen'), offers)}
  {/each}
  {#each kept as q (q.id)}{@render field(q, asked.value, say(villageReads(category, asked.value) ? 'seen.village' : 'seen.police'))}{/each}
  {#if category?.alarm !== false || !mayMessage(i)}
    <label>{say('kiosk.words')} <small class="quiet">{say('seen.police')}</small><textarea rows="1" bind:value={note.value.words} maxlength="1000"></textarea></label>
  {/if}
  <div class="pair">
    <button type="submit" class="act">{say('kiosk.add.send')}</button>
    <button type="button" onclick={close}>{say('app.back')}</button>
  </div>
</form>

<style>
  form {
    gap: 14px;
  }
  /* Within reach, however many questions there are. */
  .pair {
    position: sticky;
    bottom: 0;
    display: grid;
    grid-template-columns: 2fr 1fr;
    gap: 12px;
  }
  .pair button {
    min-height: 76px;
  }
</style>
