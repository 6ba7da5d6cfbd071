<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { callerAt, comesTo, goToHelp, mayHelp, openCalls } from '../../lib/desk/support';
  import { whereParts } from '../../lib/desk/where';
  import { nameIn } from '../../lib/duty/checkin';
  import { clock } from '../../lib/time/clock.svelte';
  import Bar from '../../parts/Bar.svelte';
  import { leadsSearch } from '../../team/lead';
  import { say } from '../../words/words.svelte';

  // Colleagues' calls for support to which nobody is coming. Once somebody is, the call stands among the incident's people.
  const { desk, incident: i, show }: { desk: Desk; incident: Shown; show: (who: Desk, id: string) => void } = $props();

  const me = $derived(desk.session.person);
  const calls = $derived(openCalls(i, clock.now).filter((s) => s.by !== me?.id && !comesTo(s, me?.id) && !s.responders?.length));
  const mayGo = $derived(mayHelp(desk, i));

  function go(call: string): void {
    goToHelp(desk, i.id, call);
    show(desk, i.id);
  }
</script>

{#each calls as s (s.by)}
  {const title = $derived(say(s.missed ? 'checkin.missed.by' : 'dispatch.support.from', { person: desk.county.nameOf(s.by, s.name ?? nameIn(i, s.by)) }))}
  {const at = $derived(callerAt(desk.county, s))}
  <!-- Somebody who cannot answer the call must still get his orders. -->
  <Bar kind="urgent" rank={mayGo ? 'support' : 'news'} label={title}>
    <span><strong>{title}</strong></span>
    <p class="whole">{[at && desk.own.exact && whereParts(desk, at, '').pop(), say('support.nobody')].filter(Boolean).join(' · ')}</p>
    {#if mayGo}<button type="button" class={{ act: leadsSearch(desk, i) }} onclick={() => go(s.event)}>{say('patrol.support.going')}</button>{/if}
  </Bar>
{/each}

<style>
  strong {
    color: var(--g1);
  }
  @media (min-width: 340px) {
    strong {
      font-size: 1.2em;
    }
  }
</style>
