<script lang="ts">
  import { onMount } from 'svelte';
  import type { RoleOfCounty, Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { Draft } from '../lib/outbox/draft.svelte';
  import { departments, roleName } from '../words/roles.svelte';
  import { chosen, say } from '../words/words.svelte';
  import LengthLimit from './LengthLimit.svelte';

  // Refers an incident to a department: one touch on its name sends it, with the reason as it stands.
  const { desk, incident: i, done }: { desk: Desk; incident: Shown; done: () => void } = $props();

  // svelte-ignore state_referenced_locally
  const draft = new Draft(`referred.${i.id}`, { reason: say('refer.please'), lead: false });
  const has = $derived((i.departments ?? []).filter((d) => !d.past && d.step !== 'returned'));
  /** A worker asks one department at a time. */
  const replaced = $derived(i.timeline ? undefined : has.find((d) => d.step !== 'answered'));
  const waits = (id: string): boolean => has.some((d) => d.department === id && d.step !== 'answered' && (d.leads || !draft.value.lead));

  let unstaffed = $state.raw<string[]>([]);

  // Without an answer all departments are offered: the station refuses one that has nobody.
  onMount(async () => {
    const rules = await desk.client.get<{ roles?: RoleOfCounty[] }>(`/v1/rules?incident=${i.id}`).catch(() => undefined);
    unstaffed = (rules?.roles ?? []).filter((r) => r.unstaffed).map((r) => r.id);
  });

  function refer(department: string): void {
    const { reason, lead } = draft.value;
    draft.sent(desk.do(i.id, { kind: 'referred', department, reason: reason.trim() || say('refer.please'), ...(lead ? { lead } : {}) }));
    done();
  }
</script>

<form onsubmit={(e) => e.preventDefault()}>
  <label>{say('refer.why')}<textarea rows="2" bind:value={draft.value.reason}></textarea><LengthLimit text={draft.value.reason} most={200} /></label>
  {#if replaced}<p class="notice">{say('refer.replaces', { department: roleName(replaced.department) })}</p>
  {:else if has.length}<label class="choice"><input type="checkbox" bind:checked={draft.value.lead} /> {say('refer.lead')}</label>{/if}
  <p class="quiet" id="which">{say('refer.which')}</p>
  <div role="group" aria-labelledby="which">
    {#each departments() as d, n (d.id)}
      {const empty = $derived(unstaffed.includes(d.id))}
      <button type="button" disabled={empty || waits(d.id)} onclick={(e) => e.currentTarget.form?.reportValidity() && refer(d.id)} data-first={n ? undefined : ''}>
        {d.name[chosen.language]}{#if empty}<small>{say('refer.unstaffed')}</small>{/if}
      </button>
    {/each}
  </div>
</form>

<style>
  form {
    display: grid;
    gap: 10px;
  }
  div {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(130px, 1fr));
    gap: 8px;
  }
  button {
    min-height: 56px;
    padding: 4px 8px;
  }
  small {
    display: block;
  }
</style>
