<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import type { Item } from '../../lib/outbox/item';
  import SentMark from '../../parts/SentMark.svelte';
  import { chosen, say } from '../../words/words.svelte';

  // Raises a hazard found during another task, as an incident of its own linked to that task.
  const { desk, incident: i, done }: { desk: Desk; incident: Shown; done: () => void } = $props();

  const kinds = $derived(desk.county.categories.filter((c) => !c.alarm && c.id !== i.category));
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`found.${i.id}`, { category: desk.county.categories.find((c) => c.id.includes('hazard'))?.id ?? '', where: '', words: '' });
  const v = draft.value;
  let sent = $state<Item>();

  async function submit(e: SubmitEvent): Promise<void> {
    e.preventDefault();
    const at = desk.here() ?? i.place;
    const place = { ...at, ...(v.where.trim() ? { words: v.where.trim() } : {}) };
    const item = desk.raise({ category: v.category, place, note: v.words.trim(), of: i.id, source: 'patrol' });
    draft.sent(item);
    sent = await item;
  }
</script>

{#if sent}
  <SentMark item={sent} />
  <button type="button" class="act" onclick={done}>{say('app.ok')}</button>
{:else}
  <form onsubmit={(e) => void submit(e)}>
    <label>
      {say('dispatch.new.category')}
      <select bind:value={v.category} required>
        {#each kinds as c (c.id)}<option value={c.id}>{c.name[chosen.language]}</option>{/each}
      </select>
    </label>
    <label>{say('found.what')} <textarea rows="2" bind:value={v.words} required maxlength="1000"></textarea></label>
    <label>{say('kiosk.where.words')} <input bind:value={v.where} maxlength="200" autocomplete="off" /></label>
    <button type="submit" class="act">{say('found.send')}</button>
  </form>
{/if}
