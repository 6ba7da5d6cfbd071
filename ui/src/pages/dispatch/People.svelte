<script lang="ts">
  import type { Position, Shown } from '../../lib/api';
  import { clock } from '../../lib/clock.svelte';
  import FixNote from '../../parts/FixNote.svelte';
  import PersonChip from '../../parts/PersonChip.svelte';
  import { reasonWords } from '../../words/phrases';
  import { arrivalWords } from '../../words/positions';
  import { roleName } from '../../words/roles.svelte';
  import { say, sayName } from '../../words/words.svelte';

  // Responders first, then assigned people without an answer, then those who declined or were released.
  const { incident: i, nameOf, positions }: { incident: Shown; positions: ReadonlyMap<string, Position>; nameOf: (id: string, given?: string) => string } = $props();

  const coming = $derived(i.responders ?? []);
  const answered = $derived(new Set((i.answers ?? []).map((a) => a.person)));
  const sent = $derived((i.assigned ?? []).filter((a) => !answered.has(a.person)));
  const away = $derived((i.answers ?? []).filter((a) => a.step === 'declined' || a.step === 'released'));
</script>

{#if coming.length + sent.length + away.length}
  <ul aria-label={say('dispatch.answers')}>
    {#each coming as r, k (r.person ?? k)}
      {@const fix = positions.get(r.person ?? '')}
      <li>
        <PersonChip name={r.person ? nameOf(r.person, r.name) : (r.name ?? roleName(r.role ?? ''))} state={r.step === 'on_scene' ? 'there' : 'coming'}>
          {#if r.step === 'on_scene'}{say('desk.responder.there')}
          {:else}{arrivalWords(r, clock.now)} {#if fix}<FixNote {fix} />{/if}{/if}
        </PersonChip>
      </li>
    {/each}
    {#each sent as a (a.person)}
      <li><PersonChip name={nameOf(a.person)} state="away">{say('desk.responder.sent')}</PersonChip></li>
    {/each}
    {#each away as a (a.person)}
      <li><PersonChip name={nameOf(a.person)} state="away">{sayName('stepped', a.step)}{a.reason ? ` · ${reasonWords(a.reason)}` : ''}</PersonChip></li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
  }
</style>
