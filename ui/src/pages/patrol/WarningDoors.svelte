<script lang="ts">
  import type { DutyVillage, WarningDoor, WarningView } from '../../lib/api/api';
  import CallLink from '../../parts/CallLink.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { reasonOf } from '../../words/reason';
  import { say } from '../../words/words.svelte';
  import type { Warned } from './warned.svelte';

  // A village's lifeline households, as doors to knock on. Every reading is recorded, so the list is fetched only when it is
  // opened. It is never stored, but stays in memory: a village's Wi-Fi does not reach every door.
  const { warned, warning: w, village }: { warned: Warned; warning: WarningView; village: DutyVillage } = $props();

  let open = $state(false);
  let doors = $state.raw<WarningDoor[]>();
  let trouble = $state('');

  const knocked = $derived(warned.knocked(w, village.id));
  const count = $derived((village.lacks_doors ? (doors?.length ?? village.doors) : village.doors) ?? 0);
  const left = $derived(Math.max(0, count - knocked.length));

  async function show(): Promise<void> {
    [open, trouble] = [true, ''];
    if (doors && village.lacks_doors) return; // what another station gave him is the better list
    try {
      const read = (await warned.desk.client.get<{ doors: WarningDoor[] | null }>(`/v1/warnings/${w.id}/doors?village=${encodeURIComponent(village.id)}`)).doors ?? [];
      doors = read;
      if (!village.lacks_doors) warned.setKnocked(w, village.id, knocked.filter((id) => read.some((door) => door.id === id)));
    } catch (e) {
      trouble = reasonOf(e);
    }
  }

  const tick = (id: string): void => warned.setKnocked(w, village.id, knocked.includes(id) ? knocked.filter((other) => other !== id) : [...knocked, id]);
</script>

{#if village.lacks_doors}<p class="notice" role="status">{say('warned.doors.lacking')}</p>{/if}
{#if count}
  <button type="button" class="tile" aria-haspopup="dialog" onclick={show}>
    <span>
      <strong>{left ? say('warned.doors.left', { n: left }) : say('warned.doors.done')}</strong>
      <span class="quiet">{say('warned.doors.all', { n: count })}</span>
    </span> ›
  </button>
{/if}
{#if open}
  <Dialog title={say('warned.doors', { village: village.name })} close={() => (open = false)}>
    {#if doors}
      <ul>
        {#each doors as door (door.id)}
          <li class="card">
            <label class="choice">
              <input type="checkbox" checked={knocked.includes(door.id)} onchange={() => tick(door.id)} />
              <span><strong>{door.name}</strong> {door.address}</span>
            </label>
            {#if door.phone}<CallLink number={door.phone} label="desk.responder.call" />{/if}
          </li>
        {/each}
      </ul>
    {:else if trouble}
      <p class="notice" role="alert">{trouble}</p>
      <button type="button" class="again" onclick={show}>{say('warned.doors.again')}</button>
    {:else}<p role="status">{say('app.loading')}</p>{/if}
    <p class="quiet">{say('warned.doors.note')}</p>
  </Dialog>
{/if}

<style>
  .tile {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    padding: 10px 14px;
    line-height: 1.3;
    text-align: left;
  }
  strong {
    display: block;
    font-size: 19px;
  }
  li,
  .again {
    width: 100%;
    margin: 8px 0;
  }
  li {
    padding: 8px 14px 0;
    overflow-wrap: anywhere;
  }
  li :global(a) {
    margin-left: 34px;
  }
</style>
