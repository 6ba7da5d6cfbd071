<script lang="ts">
  import type { Grids, Loss, Member } from '../../../lib/api/api';
  import { Problem, type Client } from '../../../lib/api/client';
  import { Draft } from '../../../lib/outbox/draft.svelte';
  import { newID } from '../../../lib/browser/ids';
  import { reasonOf } from '../../../words/reason';
  import { streetsAt } from '../../../lib/geo/streets';
  import Dialog from '../../../parts/Dialog.svelte';
  import { say } from '../../../words/words.svelte';
  import Losses from '../Losses.svelte';
  import type { Registry } from '../registry.svelte';
  import { addedNames, editedText, type StreetEdits, type TerritoryText } from './streetedits';

  // Adds, renames and removes the streets of one grid, and shows their informants.
  const { client, registry, grid, text, load }: { client: Client; registry: Registry; grid: Grids['grids'][number]; text: TerritoryText; load: () => Promise<void> } = $props();

  // The form belongs to one grid.
  // svelte-ignore state_referenced_locally
  const draft = new Draft<StreetEdits>(`streets.${grid.id}`, { renamed: {}, added: '' });
  let informants = $state.raw<Member[]>();
  let busy = $state(false);
  let said = $state('');
  let asking = $state.raw<{ change: object; losses: Loss[] }>();

  const edits = $derived(draft.value);
  const areas = $derived(new Map(text.features.map((f) => [f.properties.id, f.properties])));
  const ofVillage = $derived(streetsAt(registry.territory, { grid: grid.id }).map((s) => ({ ...s, now: edits.renamed[s.id] ?? s.name })));
  const own = $derived(ofVillage.filter((s) => areas.get(s.id)?.parent === grid.id || !s.grids.includes(areas.get(s.id)?.parent ?? '')));
  const twice = $derived([...ofVillage.map((s) => s.now.trim()), ...addedNames(edits)].find((name, k, all) => name && all.indexOf(name) < k));
  const changed = $derived(own.some((s) => s.now !== s.name) || addedNames(edits).length > 0);

  $effect(() => {
    const query = new URLSearchParams({ q: 'informant', limit: '5000' });
    void client.search<{ people: Member[] }>(`/v1/register?${query}`).then((found) => (informants = found.people), () => undefined); // then none are named
  });

  function informantsOf(street: string): string {
    const belongs = (p: Member): boolean => !p.ended && Boolean(areas.get(street)?.people?.includes(p.id) || p.grants?.some((g) => g.area === street));
    return informants ? informants.filter(belongs).map((p) => p.name).join(say('losses.comma')) || say('streets.nobody') : '';
  }

  async function send(change: object): Promise<void> {
    [busy, said, asking] = [true, '', undefined];
    try {
      const done = await client.record<{ kept?: { recorded?: boolean } }>('/v1/territory', change);
      draft.clear();
      await load();
      said = say(done.kept?.recorded ? 'admin.done' : 'admin.waiting');
    } catch (e) {
      const body = e instanceof Problem ? e.body : undefined;
      if (body?.losses && body.confirm) asking = { change: { ...change, confirm: body.confirm }, losses: body.losses };
      else if (body?.code !== 'stale') said = reasonOf(e);
      else await load().then(() => (said = say('streets.stale')));
    } finally {
      busy = false;
    }
  }

  function save(e: SubmitEvent): void {
    e.preventDefault();
    void send({ id: newID(), text: editedText(text, grid, edits) });
  }
</script>

<form onsubmit={save} aria-busy={busy}>
  {#each own as s, k (s.id)}
    <div class="street">
      <input aria-label={say('streets.name', { n: k + 1 })} placeholder={say('streets.remove', { name: s.name })} maxlength="30" bind:value={() => s.now, (name) => (draft.value.renamed[s.id] = name)} />
      <span class="quiet">{informantsOf(s.id)}</span>
      {#if s.now}<button type="button" class="plain" aria-label={say('streets.remove', { name: s.name })} onclick={() => (draft.value.renamed[s.id] = '')}>✕</button>
      {:else}<button type="button" class="plain" onclick={() => (draft.value.renamed[s.id] = s.name)}>{say('streets.keep')}</button>{/if}
    </div>
  {/each}
  <label>{say('streets.add')} <small class="quiet">{say('streets.add.hint')}</small><textarea rows="3" bind:value={draft.value.added}></textarea></label>
  <div role="status">{#if twice ?? said}<p class="notice">{twice ? say('streets.twice', { name: twice }) : said}</p>{/if}</div>
  <button class="act" disabled={busy || !changed || Boolean(twice)}>{say('streets.save')}</button>
</form>

{#if asking}
  {@const { change, losses } = asking}
  <Dialog title={say('streets.ask')} close={() => (asking = undefined)}>
    <Losses {losses} />
    <div class="buttons">
      <button type="button" class="act" onclick={() => send(change)}>{say('villages.yes')}</button>
      <button type="button" data-first onclick={() => (asking = undefined)}>{say('villages.no')}</button>
    </div>
  </Dialog>
{/if}

<style>
  .street {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) 5em;
    align-items: center;
    gap: 12px;
    overflow-wrap: anywhere;
  }
</style>
