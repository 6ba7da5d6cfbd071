<script lang="ts">
  import { untrack } from 'svelte';
  import type { BulletinItem } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { has } from '../lib/session/session.svelte';
  import { isTrusted } from '../lib/session/stationdirectory';
  import Dialog from '../parts/Dialog.svelte';
  import SentMark from '../parts/SentMark.svelte';
  import { say } from '../words/words.svelte';
  import { VillagePage } from './bulletin.svelte';
  import Items from './Items.svelte';
  import NoticeForm from './NoticeForm.svelte';
  import { noticeRoles } from './who';
  import Withdraw from './Withdraw.svelte';

  // A village's page for those who look after it: they post notices, and withdraw what stands.
  const { desk, close }: { desk: Desk; close: () => void } = $props();

  /** As alerts.MaxNotices. */
  const mostNotices = 10;
  /** A station shows an event a moment after it has taken it, in ms. */
  const shownAfter = 500;
  const opened = Date.now();

  let chosen = $state('');
  /** The notice that was sent before the latest input. Its mark would seem to be about the next one. */
  let earlier = $state<string>();
  const village = $derived(chosen || (desk.session.person?.home ?? desk.session.station));
  const page = new VillagePage(() => desk, () => village, true);
  const isPost = (id: string): boolean => isTrusted(desk.county.stationOf(id)?.kind);
  const places = $derived([...page.villages].sort((a, b) => Number(isPost(a.id)) - Number(isPost(b.id))));
  const undecided = $derived(!chosen && places.length > 1);
  const posts = $derived(!undecided && places.some((v) => v.id === village));
  /** Where no station has answered yet, a cadre can still write: the notice waits on the phone. */
  const offline = $derived(desk.page === 'patrol' && desk.feed.state !== 'up' && has(desk.session.person, noticeRoles));
  const sent = $derived(desk.outbox.items.filter((i) => i.path.startsWith('/v1/bulletins/') && (i.made >= opened || i.state !== 'taken')).pop());
  const marked = $derived(sent && (sent.state !== 'taken' || (sent.id !== earlier && sent.path.endsWith('/notices'))));
  const refusal = $derived(sent?.state === 'refused' ? sent.id : '');

  $effect(() => {
    if (sent?.state !== 'taken') return;
    void sent.kept?.recorded;
    untrack(() => void page.load());
    const timer = setTimeout(() => void page.load(), shownAfter);
    return () => clearTimeout(timer);
  });
</script>

{#snippet beside({ id }: BulletinItem)}
  {#if id}<Withdraw {desk} {village} {id} />{/if}
{/snippet}

<Dialog title={say('bulletin.title')} {close}>
  <div class="all" oninput={() => (earlier = sent?.id)}>
    {#if places.some((v) => v.id !== village)}
      <label>
        {say('bulletin.village')}
        <select value={posts ? village : ''} onchange={(e) => (chosen = e.currentTarget.value)}>
          {#if !posts}<option value="">{say('bulletin.village.choose')}</option>{/if}
          {#each places as v (v.id)}<option value={v.id}>{v.name}</option>{/each}
        </select>
      </label>
    {/if}
    {#if posts && page.notices.length >= mostNotices}
      <p class="notice">{say('bulletin.full')}</p>
    {:else if posts || (offline && !undecided)}
      <!-- A refused notice comes back as the form's draft. -->
      {#key refusal}<NoticeForm {desk} {village} atPost={isPost(village)} />{/key}
    {:else if page.empty && !undecided}
      <p class="quiet">{say('bulletin.empty')}</p>
    {/if}
    {#if sent && marked}<SentMark item={sent} />{/if}
    {#if !undecided}<Items {desk} {page} {beside} />{/if}
  </div>
</Dialog>

<style>
  .all {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 14px;
  }
</style>
