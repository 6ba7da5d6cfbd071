<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isFromDevice } from '../../lib/incident/devices';
  import { asksLastSeen } from '../../lib/county/lastseen';
  import AlarmPlace from '../../parts/AlarmPlace.svelte';
  import CallLink from '../../parts/CallLink.svelte';
  import News from '../../parts/News.svelte';
  import Photo from '../../parts/Photo.svelte';
  import WordsLost from '../../parts/WordsLost.svelte';
  import Written from '../../parts/Written.svelte';
  import { cardWords } from '../../words/cards.svelte';
  import { lastSeenWords, newestWords } from '../../words/lastseen';
  import { categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';
  import { may, type IncidentDialog } from './buttons';
  import { descriptionOf, forPostOf, publicAsks } from './facts';
  import { allMergedInto } from './merged';
  import WayRow from '../../parts/WayRow.svelte';

  // What happened, where, and who can be called back.
  const { desk, incident: i, open }: { desk: Desk; incident: Shown; open: (w: IncidentDialog) => void } = $props();

  const category = $derived(desk.county.category(i.category));
  const lines = $derived(descriptionOf(i, category));
  const photo = $derived(i.description?.photo ?? i.card?.photo);
  const describes = $derived(!isClosed(i) && i.alarm?.open && publicAsks(category).length > 0 && may(i, 'asked'));
  const seen = $derived(lastSeenWords(i, desk.county.gridName, clock.now));
  const newest = $derived(newestWords(i, desk.county, clock.now));
  const said = $derived(i.team?.channel?.find((m) => m.event === i.chase?.event)?.words);
  const reporterOf = (o: Shown): string => o.caller?.name ?? (o.raised_by && o.source !== 'phone' && o.source !== 'counter' ? desk.county.nameOf(o.raised_by) : '');
  const who = $derived(reporterOf(i));
  const others = $derived(allMergedInto(i.id, [...desk.county.incidents.values()]).filter((o) => o.caller ?? !isFromDevice(o)));
</script>

{#snippet number({ caller }: Shown)}
  {#if caller?.number}
    <CallLink number={caller.number} />
  {:else if caller?.lost}
    <span class="quiet">{say('lost.caller')}</span>
  {:else if caller?.elsewhere}
    <span class="quiet">{say('desk.caller.elsewhere')}</span>
  {/if}
{/snippet}

<div class="facts">
  {#if photo}<Photo photos={desk.photos} hash={photo} />{/if}
  <div class="said">
    {#if lines.length}
      <div class="what">
        <p><Written text={lines[0]} /></p>
        {#if describes}<button type="button" class="plain edit" onclick={() => open('describe')}>{say('desk.describe.edit')}</button>{/if}
      </div>
      {#each lines.slice(1) as l, k (k)}<p><Written text={l} /></p>{/each}
    {:else if i.card?.what && cardWords(i.card.what) !== categoryWords(category, i.category)}
      <p class="what">{cardWords(i.card.what)}</p>
    {/if}
    {#each forPostOf(i, desk.county) as a (a.answer)}
      <p class="grave">{a.telling ? a.answer : say('desk.answered', { question: a.question, answer: a.answer })}</p>
    {/each}
    {#if i.note}<p><Written text={i.note} /></p>{/if}
    <News incident={i} />
    <WordsLost incident={i} me={desk.session.person?.id} />
    {#if describes && !lines.length}
      <button type="button" class="plain edit" onclick={() => open('describe')}>{say('desk.describe.add')}</button>
    {/if}
    {#if newest}<p class="grave">{newest}</p>{/if}
    {#if newest && said}<p><strong><Written text={said} /></strong></p>{/if}
    {#if seen || asksLastSeen(i)}
      <p class="caller">
        {#if newest}{seen}{:else if seen}<strong>{seen}</strong>{/if}
        {#if asksLastSeen(i)}<button type="button" class="plain edit" onclick={() => open('last_seen')}>{say(seen ? 'lastseen.change' : 'lastseen.add')}</button>{/if}
      </p>
    {/if}
    {#key i.id}<WayRow {desk} incident={i} />{/key}
    <div class="where">
      <AlarmPlace {desk} place={i.place} />
      {#if i.may?.includes('corrected')}<button type="button" class="plain edit" onclick={() => open('correct')}>{say('correct.button')}</button>{/if}
    </div>
    {#if isFromDevice(i) && !i.caller}
      <p class="quiet">{say('inputs.no.reporter')}</p>
    {:else}
      <p class="caller">
        {#if who}<span class="quiet">{say('desk.caller')}</span> {who}{/if}
        {@render number(i)}
        {#if !i.silent && may(i, 'asked')}
          <button type="button" class="plain edit" onclick={() => open('caller')}>{say(i.caller?.number ? 'desk.describe.edit' : 'desk.caller.none')}</button>
        {/if}
      </p>
    {/if}
    {#each others as o (o.id)}
      <p class="caller"><span class="quiet">{say('same.caller')}</span> {reporterOf(o)} {@render number(o)} <Written text={o.note ?? ''} /></p>
    {/each}
  </div>
</div>

<style>
  .where {
    display: flex;
    align-items: baseline;
    gap: 8px;
  }
  .facts {
    display: flex;
    align-items: flex-start;
    gap: 14px;
  }
  .facts :global(.thumb) {
    flex: none;
    border-radius: 14px;
  }
  .facts :global(.thumb img) {
    width: 96px;
    height: 116px;
  }
  .said {
    display: grid;
    gap: 2px;
    min-width: 0;
  }
  .what {
    display: flex;
    align-items: center;
    gap: 0 14px;
    font-size: 17px;
    font-weight: 700;
  }
  .grave {
    color: var(--g2);
    font-weight: 700;
  }
  .caller {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 10px;
  }
  .edit {
    justify-self: start;
    margin: -6px 0;
    padding: 4px 0;
    text-align: left;
  }
</style>
