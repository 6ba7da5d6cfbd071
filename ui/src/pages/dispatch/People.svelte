<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import type { County } from '../../lib/county/county.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import CallLink from '../../parts/CallLink.svelte';
  import FixNote from '../../parts/FixNote.svelte';
  import PersonChip from '../../parts/PersonChip.svelte';
  import { reasonWords } from '../../words/phrases';
  import { arrivalWords } from '../../words/positions';
  import { roleName } from '../../words/roles.svelte';
  import { say, sayName } from '../../words/words.svelte';

  // Responders first, then assigned people without an answer, then those who declined or were released.
  const { incident: i, county }: { incident: Shown; county: County } = $props();

  const coming = $derived(i.responders ?? []);
  const answered = $derived(new Set((i.answers ?? []).map((a) => a.person)));
  const sent = $derived((i.assigned ?? []).filter((a) => !answered.has(a.person)));
  const away = $derived((i.answers ?? []).filter((a) => a.step === 'declined' || a.step === 'released'));
  /** Nobody sets off for a small matter: it is taken, and done when there is time. */
  const small = $derived(!i.waves?.length && !i.support?.length && !county.category(i.category)?.alarm);
  /** How those accepted who have done nothing on a page since. No push, text or call has the exact place. */
  const ways = $derived(new Map(isClosed(i) ? [] : (i.answers ?? []).filter((a) => a.step === 'accepted' && a.way).map((a) => [a.person, a.way])));
</script>

{#snippet ring(person: string | undefined)}
  {@const number = isClosed(i) ? '' : county.person(person)?.phone}
  {#if number}<CallLink {number} label="desk.responder.call" />{/if}
{/snippet}

{#if ways.size && (!i.alarm.ended_at || i.support?.length)}<p class="notice" role="note">{say('desk.responder.blind', { n: ways.size })}</p>{/if}
{#if coming.length + sent.length + away.length}
  <ul aria-label={say('dispatch.answers')}>
    {#each coming as r, k (r.person ?? k)}
      {@const fix = county.positions.get(r.person ?? '')}
      {@const way = ways.get(r.person ?? '')}
      <li>
        <PersonChip name={r.person ? county.nameOf(r.person, r.name) : (r.name ?? roleName(r.role ?? ''))} state={r.step === 'on_scene' ? 'there' : 'coming'}>
          {#if r.step === 'on_scene' && !r.searches && !r.leads}{say('desk.responder.there')}
          {:else if isClosed(i)}{say(small ? 'desk.responder.had' : 'desk.responder.answered')}
          {:else if way}{say('desk.responder.way', { how: sayName('notifier', way) })}
          {:else if small && r.step === 'accepted'}{say('desk.responder.has')}
          {:else}{arrivalWords(r, clock.now)} {#if fix}<FixNote {fix} />{/if}{/if}
        </PersonChip>
        {#if way}{@render ring(r.person)}{/if}
      </li>
    {/each}
    {#each sent as a (a.person)}
      <li><PersonChip name={county.nameOf(a.person)} state="away">{say(isClosed(i) ? 'desk.responder.silent' : 'desk.responder.sent')}</PersonChip>{@render ring(a.person)}</li>
    {/each}
    {#each away as a (a.person)}
      <li><PersonChip name={county.nameOf(a.person)} state="away">{sayName('stepped', a.step)}{a.reason ? ` · ${reasonWords(a.reason)}` : ''}</PersonChip></li>
    {/each}
  </ul>
{/if}

<style>
  ul,
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
    max-width: 100%;
  }
</style>
