<script lang="ts">
  import { hearsNoAlarm } from '../../lib/county/groups';
  import DataNotice from '../../parts/DataNotice.svelte';
  import { roleWords } from '../../words/roles.svelte';
  import { say, type Key } from '../../words/words.svelte';
  import type { Enrolment } from './enrolment.svelte';
  import Trouble from '../../parts/Trouble.svelte';

  // Explains what the county learns about the person, before they agree: when, who sees it, and for how long.
  const { enrolment }: { enrolment: Enrolment } = $props();
  const who = $derived(enrolment.invited?.person);
  const others = $derived(enrolment.here.filter((c) => c.id !== who?.id).map((c) => c.person.name));
  const quiet = $derived(hearsNoAlarm(who));
  const facts: [Key, Key][] = $derived([
    ...(quiet ? [] : [['consent.place', 'consent.place.means'] satisfies [Key, Key]]),
    ['consent.answers', quiet ? 'group.consent.answers' : 'consent.answers.means'],
    ['consent.name', 'consent.name.means'],
    ['consent.never', 'consent.never.means'],
  ]);
</script>

<h1>{say('consent.title', { person: who?.name ?? '' })}</h1>
<p class="quiet">{roleWords(who?.roles ?? [])}</p>
{#if others.length}<p class="notice">{say('consent.shared', { others: others.join('、'), person: who?.name ?? '' })}</p>{/if}
<section class="card">
  <p>{say(quiet ? 'group.consent' : 'consent.what')}</p>
  <dl>
    {#each facts as [name, means] (name)}
      <div>
        <dt>{say(name)}</dt>
        <dd>{say(means)}</dd>
      </div>
    {/each}
  </dl>
  <DataNotice entry={enrolment.entry} />
  <p class="quiet">{say(quiet ? 'group.consent.stop' : 'consent.stop')}</p>
  <Trouble said={enrolment.trouble} />
  <button type="button" class="act" disabled={enrolment.busy} onclick={() => void enrolment.agree()}>{say('consent.agree')}</button>
</section>
<p class="quiet">
  {say('consent.not.you')}
  {#if enrolment.invited?.password}
    <button type="button" class="plain" onclick={() => enrolment.switchWay()}>{say('enrol.other.desk')}</button>
  {/if}
</p>

<style>
  dl {
    display: grid;
    gap: 10px;
  }
  dt {
    font-weight: 700;
  }
</style>
