<script lang="ts">
  import type { Hearers, Hearing, HearingResponse, RuleRow, RulesForm, StationInfo } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { reasonOf } from '../../../words/reason';
  import { chosen, say } from '../../../words/words.svelte';
  import type { RulesDraft } from './rulesdraft.svelte';

  // Says who would hear an alarm of this category at a place now, under the rules in force and under the unsaved ones.
  interface Props {
    client: Client;
    stations: StationInfo[];
    draft: RulesDraft;
    form: RulesForm;
    row: RuleRow;
    place: string;
  }
  let { client, stations, draft, form, row, place = $bindable() }: Props = $props();

  let answer = $state.raw<HearingResponse>();
  let trouble = $state('');
  let busy = $state(false);
  let asked = 0;
  const townships = $derived([...new Set(stations.map((s) => s.township))]);
  const wrong = $derived(form.mistakes.length > 0);
  const text = $derived(form.differences.length && !wrong ? form.text : '');
  const category = $derived(row.id);

  $effect(() => void ask());

  async function ask(): Promise<void> {
    const mine = ++asked;
    [busy, trouble] = [place !== '', ''];
    try {
      const got = place ? await client.change<HearingResponse>('/v1/rules/hearing', { text, category, station: place }) : undefined;
      if (mine === asked) [answer, busy] = [got, false];
    } catch (e) {
      if (mine === asked) [answer, busy, trouble] = [undefined, false, reasonOf(e)];
    }
  }
</script>

{#snippet count(n: Hearers)}
  {#if n.reached}<p>{say('rules.hear.count', { n: n.registered, reached: n.reached })}</p>
  {:else}<p class="notice nobody">{say(n.registered ? 'rules.hear.unreached' : 'rules.hear.nobody', { n: n.registered })}</p>{/if}
{/snippet}

{#snippet version(title: string, h: Hearing)}
  <div role="group" aria-label={title} class="version">
    <h4>{title}</h4>
    {#each h.rings as ring, k (k)}
      <div>
        <strong>{ring.name[chosen.language]}</strong>
        {@render count(ring.all)}
        <p class="quiet">
          {[...ring.roles.map((r) => `${r.role.name[chosen.language]} ${r.registered}`), ...(ring.screens ? [say('rules.hear.screens', { n: ring.screens })] : [])].join(' · ')}
        </p>
      </div>
    {:else}
      <p>{say(h.known ? 'rules.ring.none' : 'rules.hear.unknown')}</p>
    {/each}
    {#if h.rings.length}<div><strong>{say('page.dispatch')}</strong>{@render count(h.desks)}</div>{/if}
  </div>
{/snippet}

<section class="card">
  <h3>{say('rules.hear', { category: row.title[chosen.language] })}</h3>
  <div class="ask">
    <select aria-label={say('rules.hear.where')} bind:value={place}>
      <option value="">{say('rules.hear.where')}</option>
      {#each townships as township (township)}
        <optgroup label={township}>
          {#each stations.filter((s) => s.township === township) as s (s.id)}<option value={s.id}>{s.name}</option>{/each}
        </optgroup>
      {/each}
    </select>
    {#if place}<button type="button" onclick={() => (draft.unchecked ? draft.check() : ask())}>{say(busy ? 'rules.hear.busy' : 'rules.hear.again')}</button>{/if}
  </div>
  {#if trouble}<p role="alert" class="notice">{trouble}</p>{/if}
  <div class="versions" aria-live="polite" aria-busy={busy}>
    {#if answer}
      {@render version(say('rules.hear.now'), answer.in_force)}
      {#if draft.unchecked}
        <div role="group" aria-label={say('rules.hear.then')} class="version">
          <h4>{say('rules.hear.then')}</h4>
          <p>{say('rules.hear.typing')}</p>
        </div>
      {:else if answer.draft}{@render version(say('rules.hear.then'), answer.draft)}
      {:else if wrong && draft.changed}<p class="quiet">{say('rules.hear.wrong')}</p>{/if}
    {/if}
  </div>
  {#if answer?.unreported}<p class="notice">{say('rules.hear.unreported', { n: answer.unreported })}</p>{/if}
  <p class="quiet">{say(answer ? 'rules.hear.means' : 'rules.hear.about')}</p>
</section>

<style>
  section {
    display: grid;
    gap: 10px;
    padding: 16px 18px;
  }
  h3 {
    font-size: 1.05em;
  }
  h4 {
    margin: 0;
    color: var(--quiet);
  }
  .quiet {
    font-size: 0.9em;
  }
  .ask {
    display: flex;
    gap: 8px;
    max-width: 480px;
  }
  .ask button {
    flex: none;
  }
  .versions {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(240px, 100%), 1fr));
    gap: 12px;
  }
  .versions[aria-busy='true'] {
    opacity: 0.5;
  }
  .version {
    display: grid;
    gap: 10px;
    align-content: start;
    padding: 12px 14px;
    border-radius: 12px;
    background: var(--ground);
  }
  .nobody {
    margin: 2px 0;
    padding: 2px 10px;
  }
</style>
