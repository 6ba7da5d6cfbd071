<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import type { CountyChange, StationInfo } from '../lib/api/api';
  import type { Client } from '../lib/api/client';
  import { dayOf, hourOf } from '../lib/time/times';
  import { stationName } from '../words/phrases';
  import { reasonOf } from '../words/reason';
  import { say } from '../words/words.svelte';
  import { wordsOf } from './lines';
  import { Search, type Filter } from './search';

  // Who read what, who changed what, and the log of access, in one list. It shows single entries, and never a sum for a person.
  const { client, stations, action }: { client: Client; stations: StationInfo[]; action?: Snippet<[CountyChange]> } = $props();

  const subjects = ['people', 'stations', 'rules', 'territory', 'map', 'other'] as const;
  const kinds = ['sign_in', 'sign_out', 'enrolment', 'credentials', 'invitation', 'export', 'rights', 'settings', 'command', 'log'] as const;
  const states = ['searched', 'silent', 'damaged', 'older'] as const;
  /** How many lines of a change show before it is unfolded. */
  const firstLines = 4;

  const form = $state<Filter>({ from: '', to: '', of: '', q: '', failed: false });
  let search: Search;
  let found = $state.raw<Pick<Search, 'entries' | 'failures' | 'stations' | 'ended'>>();
  let busy = $state(true);
  const namesOf = (state: string): string => (found?.stations ?? []).flatMap((s) => (s.state === state ? [s.name] : [])).join(say('reads.and'));

  export function ask(): Promise<void> {
    [search, found] = [new Search(client, { ...form, q: form.q.trim() }), undefined];
    return more(search);
  }

  async function more(s: Search): Promise<void> {
    busy = true;
    await s.more();
    if (s === search) [found, busy] = [{ entries: [...s.entries], failures: [...s.failures], stations: s.stations, ended: s.ended }, false];
  }
  onMount(() => void ask());
</script>

<form onsubmit={(e) => (e.preventDefault(), void ask())}>
  <label>
    {say('access.kind')}
    <select bind:value={form.of} onchange={ask}>
      <option value="">{say('access.all')}</option>
      <option value="reads">{say('audit.source.reads')}</option>
      <optgroup label={say('audit.source.changes')}>
        <option value="changes">{say('changes.of.all')}</option>
        {#each subjects as s (s)}<option value="changes:{s}">{say('audit.changed', { subject: say(`changes.of.${s}`) })}</option>{/each}
      </optgroup>
      <optgroup label={say('audit.source.access')}>
        <option value="access">{say('audit.access.all')}</option>
        {#each kinds as kind (kind)}<option value="access:{kind}">{say(`access.kind.${kind}`)}</option>{/each}
      </optgroup>
    </select>
  </label>
  <label>{say('access.words')} <input type="search" size="12" maxlength="64" bind:value={form.q} /></label>
  <label>{say('reads.from')} <input type="date" bind:value={form.from} /></label>
  <label>{say('reads.to')} <input type="date" min={form.from} bind:value={form.to} /></label>
  <label class="tick"><input type="checkbox" bind:checked={form.failed} /> {say('access.failed')}</label>
  <button type="submit">{say('history.ask')}</button>
</form>
<p class="quiet">{say('audit.means')}</p>
<div role="status">
  {#if busy}<p class="quiet">{say('access.busy')}</p>{/if}
  {#each states.filter(namesOf) as one (one)}
    <p class={one === 'searched' ? 'quiet' : 'notice'}>{say(`access.state.${one}`, { names: namesOf(one) })}</p>
  {/each}
</div>
{#each found?.failures ?? [] as [source, why] (source)}
  <p role="alert" class="notice">{say('audit.failed', { source: say(`audit.source.${source}`), why: reasonOf(why) })}</p>
{/each}
<section aria-label={say('audit.title')} aria-busy={busy}>
  {#each found?.entries ?? [] as e (e)}
    {const w = $derived(wordsOf(e, (id) => stationName(stations, id)))}
    <article>
      <time class="quiet figures" datetime={e.at}>{dayOf(e.at)} {hourOf(e.at, true)}</time>
      <span>{w.who}</span>
      <strong>{w.kind}</strong>
      <div>
        {#each w.what.slice(0, firstLines) as line, k (k)}<div>{line} <span class="quiet">{w.note}</span></div>{/each}
        {#if w.what.length > firstLines}
          <details>
            <summary>{say('changes.rest', { n: w.what.length - firstLines })}</summary>
            {#each w.what.slice(firstLines) as line, k (k)}<div>{line}</div>{/each}
          </details>
        {/if}
        {#if w.failure}<span class="badge g2">{w.failure}</span>{/if}
      </div>
      <span class="quiet">{w.where}{#if e.source === 'changes'}{@render action?.(e)}{/if}</span>
    </article>
  {:else}
    {#if found && !found.failures.length}<p class="quiet">{say(found.ended ? 'access.none' : 'audit.none.yet')}</p>{/if}
  {/each}
</section>
{#if found && !found.ended}<p><button type="button" disabled={busy} onclick={() => more(search)}>{say('history.more')}</button></p>{/if}

<style>
  form,
  article {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 4px 12px;
  }
  form {
    align-items: flex-end;
  }
  .tick {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 44px;
  }
  p {
    margin: 8px 0;
  }
  article {
    padding: 8px 0;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
    break-inside: avoid;
  }
  article > * {
    flex: 0 0 7.5em;
  }
  article > div {
    flex: 1 1 11em;
  }
  article > time {
    flex-basis: auto;
  }
  article > :last-child {
    flex-basis: 13em;
  }
</style>
