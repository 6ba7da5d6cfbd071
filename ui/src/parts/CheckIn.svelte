<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import { clock } from '../lib/time/clock.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { hourOf } from '../lib/time/times';
  import { say } from '../words/words.svelte';

  // Shows the desk and the police who has a check-in timer. One's own is in CheckInBar.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const me = $derived(desk.page === 'patrol' ? desk.session.person?.id : undefined);
  const others = $derived((i.check_ins ?? []).flatMap((c) => (c.until && c.person !== me ? [{ ...c, until: c.until }] : [])).sort((a, b) => a.until.localeCompare(b.until)));
</script>

{#if others.length}
  <section class="card" aria-label={say('checkin.others')}>
    <ul>
      {#each others as c (`${c.incident}/${c.person}`)}
        {const words = $derived({ person: desk.county.nameOf(c.person, c.name), time: hourOf(c.until) })}
        <li>
          {#if c.missed}<strong>{say('checkin.row.missed', words)}</strong>
          {:else if Date.parse(c.until) < clock.now}<strong>{say('checkin.row.over', words)}</strong>
          {:else}{say('checkin.row', words)}{/if}
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  section {
    padding: 10px 14px;
  }
</style>
