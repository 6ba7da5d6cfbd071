<script lang="ts">
  import type { Shown } from '../lib/api';
  import { lengths, nameIn } from '../lib/checkin';
  import { clock } from '../lib/clock.svelte';
  import { isClosed } from '../lib/county.svelte';
  import type { Desk } from '../lib/desk.svelte';
  import { hourOf } from '../lib/times';
  import { say } from '../words/words.svelte';

  // Sets a check-in timer on a phone, and shows the desk and the police who has one. One's own timer is in CheckInBar.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const phone = $derived(desk.page === 'patrol');
  const me = $derived(phone ? desk.session.person?.id : undefined);
  const offered = $derived(phone && Boolean(i.may?.includes('checked_in')) && !desk.checkIns.timers.some((t) => t.incident === i.id));
  const others = $derived((i.check_ins ?? []).flatMap((c) => (c.until && c.person !== me ? [{ ...c, until: c.until }] : [])).sort((a, b) => a.until.localeCompare(b.until)));
  const fine = $derived(isClosed(i) ? [] : (i.support ?? []).flatMap((s) => (s.fine && s.by !== me ? [{ ...s, fine: s.fine }] : [])));
  let choosing = $state(false);

  function set(minutes: number): void {
    choosing = false;
    desk.checkIns.checkIn(i.id, minutes);
  }
</script>

{#if others.length || fine.length || i.mine?.said_fine}
  <section class="card" aria-label={say('checkin.others')}>
    <ul>
      {#each others as c (`${c.incident}/${c.person}`)}
        {@const words = { person: desk.county.nameOf(c.person, c.name), time: hourOf(c.until) }}
        <li>
          {#if c.missed}<strong>{say('checkin.row.missed', words)}</strong>
          {:else if Date.parse(c.until) < clock.now}<strong>{say('checkin.row.over', words)}</strong>
          {:else}{say('checkin.row', words)}{/if}
        </li>
      {/each}
      {#each fine as s (s.event)}<li class="fine">✓ {say('checkin.fine.by', { person: desk.county.nameOf(s.by, nameIn(i, s.by)), time: hourOf(s.fine) })}</li>{/each}
      {#if i.mine?.said_fine}<li class="fine">✓ {say('checkin.fine.own', { time: hourOf(i.mine.said_fine) })}</li>{/if}
    </ul>
  </section>
{/if}
{#if offered}
  <div class="set">
    <button type="button" aria-expanded={choosing} onclick={() => (choosing = !choosing)}>{say('checkin.title')}</button>
    {#if choosing}
      <p>{say('checkin.explain')}</p>
      <div class="lengths">
        {#each lengths as n (n)}<button type="button" onclick={() => set(n)}>{say('checkin.minutes', { n })}</button>{/each}
      </div>
    {/if}
  </div>
{/if}

<style>
  section {
    padding: 10px 14px;
  }
  .fine {
    color: var(--fine);
    font-weight: 700;
  }
  .set {
    display: grid;
    justify-items: start;
    gap: 8px;
  }
  .lengths {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 8px;
    width: 100%;
  }
</style>
