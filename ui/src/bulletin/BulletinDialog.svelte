<script lang="ts">
  import { untrack } from 'svelte';
  import type { BulletinItem } from '../lib/api';
  import type { Desk } from '../lib/desk.svelte';
  import { newID } from '../lib/ids';
  import { has } from '../lib/session.svelte';
  import Dialog from '../parts/Dialog.svelte';
  import SentMark from '../parts/SentMark.svelte';
  import { say } from '../words/words.svelte';
  import { VillagePage } from './bulletin.svelte';
  import Items from './Items.svelte';
  import NoticeForm from './NoticeForm.svelte';
  import { noticeRoles } from './who';

  // A village's page for those who look after it: they post notices, and withdraw what stands.
  const { desk, close }: { desk: Desk; close: () => void } = $props();

  /** As alerts.MaxNotices. */
  const mostNotices = 10;
  /** A station shows an event a moment after it has taken it, in ms. */
  const shownAfter = 500;
  const opened = Date.now();

  let chosen = $state('');
  let asking = $state('');
  const village = $derived(chosen || (desk.session.person?.home ?? desk.session.station));
  const page = new VillagePage(() => desk, () => village, true);
  const posts = $derived(page.villages.some((v) => v.id === village));
  /** Where no station has answered yet, a cadre can still write: the notice waits on the phone. */
  const offline = $derived(desk.page === 'patrol' && desk.feed.state !== 'up' && has(desk.session.person, noticeRoles));
  const sent = $derived(desk.outbox.items.filter((i) => i.path.startsWith('/v1/bulletins/') && (i.made >= opened || i.state !== 'taken')).pop());
  const refusal = $derived(sent?.state === 'refused' ? sent.id : '');

  $effect(() => {
    if (sent?.state !== 'taken') return;
    void sent.kept?.recorded;
    untrack(() => void page.load());
    const timer = setTimeout(() => void page.load(), shownAfter);
    return () => clearTimeout(timer);
  });

  function withdraw(id: string): void {
    asking = '';
    void desk.outbox.put(newID(), `/v1/bulletins/${village}/items/${id}/withdrawal`, { kind: 'published' });
  }
</script>

{#snippet beside({ id }: BulletinItem)}
  {#if id && asking === id}
    <span class="pair">
      <button type="button" class="act" onclick={() => withdraw(id)}>{say('bulletin.withdraw.yes')}</button>
      <button type="button" onclick={() => (asking = '')}>{say('bulletin.withdraw.no')}</button>
    </span>
  {:else if id}
    <span class="pair"><button type="button" onclick={() => (asking = id)}>{say('bulletin.withdraw')}</button></span>
  {/if}
{/snippet}

<Dialog title={say('bulletin.title')} {close}>
  <div class="all">
    {#if page.villages.some((v) => v.id !== village)}
      <label>
        {say('bulletin.village')}
        <select value={posts ? village : ''} onchange={(e) => (chosen = e.currentTarget.value)}>
          {#if !posts}<option value=""></option>{/if}
          {#each page.villages as v (v.id)}<option value={v.id}>{v.name}</option>{/each}
        </select>
      </label>
    {/if}
    {#if posts && page.notices.length >= mostNotices}
      <p class="notice">{say('why.bulletin_full')}</p>
    {:else if posts || offline}
      <!-- A refused notice comes back as the form's draft. -->
      {#key refusal}<NoticeForm {desk} {village} />{/key}
    {:else if page.empty}
      <p class="quiet">{say('bulletin.empty')}</p>
    {/if}
    {#if sent}<SentMark item={sent} />{/if}
    <Items {desk} {page} {beside} />
  </div>
</Dialog>

<style>
  .all {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 14px;
  }
  .pair {
    display: flex;
    justify-content: flex-end;
    gap: 8px;
  }
</style>
