<script lang="ts">
  import type { ChangeAreaRequest, Loss, Member, Submitted } from '../../../lib/api/api';
  import { Problem, type Client } from '../../../lib/api/client';
  import { newID } from '../../../lib/browser/ids';
  import { Draft } from '../../../lib/outbox/draft.svelte';
  import Dialog from '../../../parts/Dialog.svelte';
  import { reasonOf } from '../../../words/reason';
  import { say } from '../../../words/words.svelte';
  import Losses from '../Losses.svelte';
  import type { Registry } from '../registry.svelte';
  import type { Branch } from '../tree';

  // Adds, renames and removes the grids and streets of one village, and shows each street's informants.
  const { client, registry, village, parts }: { client: Client; registry: Registry; village: Branch; parts: Branch[] } = $props();

  type Change = Omit<ChangeAreaRequest, 'version'>;

  // svelte-ignore state_referenced_locally
  const draft = new Draft(`grids.${village.id}`, { names: '', parent: '' });
  let people = $state.raw<Member[]>([]);
  let busy = $state(false);
  let said = $state('');
  let open = $state<{ area: string; name: string; was: string; losses?: Loss[] }>();

  const grids = $derived(parts.filter((a) => a.kind === 'grid'));
  const names = $derived(draft.value.names.split(/[\n\t,;\u3001\uff0c\uff1b]/).map((name) => name.trim()).filter(Boolean));
  const staff = (a: Branch): string[] => people.filter((p) => a.kind === 'street' && !p.ended && (p.grids?.includes(a.id) || p.grants?.some((g) => g.area === a.id))).map((p) => p.name);

  $effect(() => {
    void client.search<{ people: Member[] }>('/v1/register?q=informant&limit=5000').then((found) => (people = found.people), () => undefined); // then none are named
  });

  /** Reports whether the change is in force: only then can another follow. */
  async function send(change: Change): Promise<boolean> {
    [busy, said] = [true, ''];
    try {
      const { kept } = await client.record<Submitted>('/v1/areas', { ...change, id: newID(), version: registry.version });
      if (!open) draft.value.names = names.slice(1).join('\n');
      await registry.loadTree();
      [open, said] = [undefined, say(kept.recorded ? 'admin.done' : 'admin.waiting')];
      return kept.recorded;
    } catch (e) {
      const body = e instanceof Problem ? e.body : undefined;
      if (open && body?.losses) open.losses = body.losses;
      else said = body?.code === 'stale' ? say('villages.stale') : reasonOf(e);
      if (body?.code === 'stale') await registry.refresh();
      return false;
    } finally {
      busy = false;
    }
  }

  async function add(kind: 'grid' | 'street'): Promise<void> {
    const parent = (kind === 'street' && grids.find((g) => g.id === draft.value.parent)?.id) || village.id;
    for (const name of names) if (!(await send({ parent, kind, name }))) return;
  }

  function show(a: Branch): void {
    [open, said] = [{ area: a.id, name: a.name, was: a.name }, ''];
  }
</script>

{#snippet part(a: Branch)}
  <button type="button" class={{ plain: a.kind === 'street' }} disabled={busy || a.border} onclick={() => show(a)}>
    {a.name} <small class="quiet">{[...staff(a), ...(a.border ? [say('villages.border')] : [])].join(say('losses.comma'))}</small>
  </button>
{/snippet}

<section class="card pane" aria-busy={busy}>
  <h2>{say('villages.parts', { name: village.name })}</h2>
  <ul class="buttons">
    {#each [...grids, village] as around (around.id)}
      {const own = $derived(parts.filter((a) => a.id === around.id || (a.kind === 'street' && a.parent === around.id)))}
      <li class={['buttons', { line: own.some((a) => a.kind === 'street') }]}>{#each own as a (a.id)}{@render part(a)}{/each}</li>
    {/each}
  </ul>
  <div class="buttons new">
    <label>{say('villages.parts.new')}<textarea rows="1" readonly={busy} placeholder={say('villages.parts.hint')} bind:value={draft.value.names}></textarea></label>
    {#if village.kind === 'village'}<button type="button" disabled={busy || !names.length} onclick={() => add('grid')}>{say('villages.add.grid')}</button>{/if}
    <button type="button" disabled={busy || !names.length} onclick={() => add('street')}>{say('villages.add.street')}</button>
    {#if grids.length}
      <select aria-label={say('villages.parts.parent')} bind:value={draft.value.parent}>
        <option value="">{say('villages.parts.whole')}</option>
        {#each grids as g (g.id)}<option value={g.id}>{say('villages.parts.in', { name: g.name })}</option>{/each}
      </select>
    {/if}
  </div>
  <p role="status" class={said && !open ? 'notice' : 'quiet'}>{(!open && said) || say('streets.lead')}</p>
</section>

{#if open}
  {const { area, name, was, losses } = $derived(open)}
  <Dialog title={losses ? say('villages.ask.remove', { name: was }) : was} close={() => (open = undefined)}>
    {#if losses}<Losses {losses} />{:else}<label>{say('villages.name')}<input maxlength="30" bind:value={open.name} /></label>{/if}
    {#if said}<p class="notice" role="alert">{said}</p>{/if}
    <div class="buttons new">
      {#if !losses}<button type="button" class="act" disabled={busy || name === was} onclick={() => send({ area, name })}>{say('villages.rename')}</button>{/if}
      <button type="button" disabled={busy} onclick={() => send({ area, remove: true, accept: Boolean(losses) })}>{say(losses ? 'villages.yes' : 'villages.remove')}</button>
    </div>
  </Dialog>
{/if}

<style>
  section {
    gap: 8px;
    margin-bottom: 14px;
  }
  .line {
    flex-basis: 100%;
  }
  .new {
    align-items: end;
    margin-top: 6px;
  }
  label {
    flex: 1 1 260px;
  }
  select {
    width: auto;
    max-width: 100%;
  }
</style>
