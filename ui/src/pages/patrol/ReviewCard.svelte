<script lang="ts">
  import { tick } from 'svelte';
  import type { Review } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft, draftOf } from '../../lib/outbox/draft.svelte';
  import { newID } from '../../lib/browser/ids';
  import LengthLimit from '../../parts/LengthLimit.svelte';
  import SentMark from '../../parts/SentMark.svelte';
  import Written from '../../parts/Written.svelte';
  import { answerWords, categoryWords, codeWords, gridWords, stationWords } from '../../words/phrases';
  import { roleName } from '../../words/roles.svelte';
  import { say } from '../../words/words.svelte';

  // One resolved incident as its review group sees it, with the request to reopen it.
  const { desk, review: r }: { desk: Desk; review: Review } = $props();

  // A card keeps its key.
  // svelte-ignore state_referenced_locally
  const [path, draft] = [`/v1/reviews/${r.key}/reopen`, new Draft(`reopen_asked.${r.key}`, { reason: '' })];
  let asking = $state(draft.restored);
  let field = $state<HTMLElement>();

  const category = $derived(desk.county.category(r.category));
  const answers = $derived(Object.entries(r.facility?.answers ?? {}).map(([id, answer]) => answerWords(category?.asks?.find((q) => q.id === id), answer)));
  const title = $derived([categoryWords(category, r.category), ...answers].join(' · '));
  const where = $derived.by(() => {
    const { grid, point, landmark } = r.facility ?? {};
    const from = point && stationWords(point, desk.county.stations);
    const near = landmark ? say('review.near', { what: landmark }) : from && say('review.roughly', { where: from });
    return [grid && gridWords(grid, desk.county.gridName), near].filter(Boolean).join(' ');
  });
  const sending = $derived(desk.outbox.items.find((i) => i.path === path && (i.state === 'writing' || i.state === 'saved')));

  const day = (date: string): string => say('review.day', { month: Number(date.slice(5, 7)), day: Number(date.slice(8)) });

  async function begin(): Promise<void> {
    draft.value.reason ||= String(draftOf(`reopen_asked.${r.key}`)?.['reason'] ?? ''); // what a station has refused
    asking = true;
    await tick();
    field?.focus();
    field?.closest('form')?.scrollIntoView({ block: 'nearest' });
  }

  function ask(e: SubmitEvent): void {
    e.preventDefault();
    draft.sent(desk.outbox.put(newID(), path, { kind: 'reopen_asked', reason: draft.value.reason.trim() }));
    asking = false;
  }
</script>

<article class="card" aria-label={title}>
  <h3>{title}</h3>
  {#if where}<p>{where}</p>{/if}
  <p class="quiet">{say('review.reported', { day: day(r.reported_on) })}{r.closed_on ? ` · ${say('review.closed', { day: day(r.closed_on) })}` : ''}</p>
  {#if r.closed_on}
    <p class="result">
      {#if r.outcome}<strong>{codeWords(category, r.outcome)}</strong>{/if}
      {#if r.in_time !== undefined}<span class={r.in_time ? 'fine' : 'late'}>{say(r.in_time ? 'review.in_time' : 'review.late')}</span>{/if}
      {#if r.checked}<span>{say('review.checked')}</span>{/if}
    </p>
  {/if}
  {#if r.departments?.length}<p>{say('review.department', { names: r.departments.map(roleName).join(say('list.comma')) })}</p>{/if}
  {#if r.request}
    <div class="request" role="status">
      <strong>{say(`review.${r.request.state}`, { day: day(r.request.on) })}</strong>
      {#if r.request.answer}<p><Written text={r.request.answer} /></p>{/if}
      {#if r.request.reason}<p class="quiet">{say('review.yours')}<Written text={r.request.reason} /></p>{/if}
    </div>
  {/if}
  {#if sending}
    <p>{say('review.ask')} · <SentMark item={sending} /></p>
  {:else if r.may_ask && asking}
    <form onsubmit={ask}>
      <label>{say('review.reason')} <textarea bind:this={field} bind:value={draft.value.reason} rows="3" required></textarea><LengthLimit text={draft.value.reason} most={200} /></label>
      <p class="quiet">{say('review.reason.who')}</p>
      <button type="submit" class="act" disabled={!draft.value.reason.trim()}>{say('review.send')}</button>
      <button type="button" class="plain" onclick={() => (asking = false)}>{say('review.cancel')}</button>
    </form>
  {:else if r.may_ask}
    <button type="button" onclick={begin}>{say('review.ask')}</button>
  {/if}
</article>

<style>
  article {
    display: grid;
    gap: 4px;
    padding: 14px 16px;
    overflow-wrap: anywhere;
  }
  h3 {
    font-size: 18px;
  }
  .result {
    display: flex;
    flex-wrap: wrap;
    gap: 0 12px;
  }
  .fine {
    color: var(--fine);
  }
  .late {
    color: var(--g2);
    font-weight: 700;
  }
  .request,
  form {
    margin-top: 6px;
    padding-top: 8px;
    border-top: 1px solid var(--line);
  }
  article > button {
    margin-top: 6px;
  }
  button {
    min-height: 48px;
  }
</style>
