<script lang="ts">
  import type { CellVotes, StationHealth } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { reasonOf } from '../../../words/reason';
  import { say } from '../../../words/words.svelte';
  import Confirm from '../Confirm.svelte';
  import { byPinyin } from '../health';
  import { readSettings, saveSettings } from './settings';

  // Asks each cell for its third voter, and then for a spare.
  const { client, cells, stations, named }: { client: Client; cells: CellVotes[]; stations: StationHealth[]; named: () => void } = $props();

  let asking = $state.raw<CellVotes>();
  let chosen = $state('');
  let busy = $state(false);
  let trouble = $state('');

  const among = (ids: string[]): StationHealth[] => {
    const wanted = new Set(ids);
    return stations.filter((s) => wanted.has(s.id));
  };
  const relayed = (s: StationHealth): boolean => s.reach === 'relayed';
  const boxesOf = (c: CellVotes): StationHealth[] => among(c.boxes).sort((a, b) => Number(relayed(a)) - Number(relayed(b)) || byPinyin(a.name, b.name));
  const labelOf = (s: StationHealth): string => [s.township, relayed(s) ? say('vote.relayed', { name: s.name }) : s.name].join(' ').trim();
  const votersOf = (c: CellVotes): string => {
    const staying = among(c.voters).filter((s) => s.vote === 'voting' && s.state === 'up');
    return (staying.length ? staying : among(c.voters)).map((s) => s.name).sort(byPinyin).join(say('roll.and'));
  };

  async function name(): Promise<void> {
    if (busy) return;
    if (!chosen) {
      trouble = say('vote.choose');
      return;
    }
    [busy, trouble] = [true, ''];
    try {
      const { settings } = await readSettings(client, chosen);
      if (await saveSettings(client, chosen, settings, { ...settings, voter: true })) asking = undefined;
      else trouble = say('settings.waits');
      named();
    } catch (e) {
      trouble = reasonOf(e);
    }
    busy = false;
  }
</script>

{#each cells.filter((c) => !c.spare && boxesOf(c).length) as c (c.cell)}
  <p class={c.lacks ? 'notice' : 'quiet'}>
    {say(c.lacks ? 'vote.lacks' : 'vote.spare', { names: votersOf(c), n: c.lacks })}
    <button type="button" onclick={() => ([asking, chosen, trouble] = [c, '', ''])}>{say('vote.name')}</button>
  </p>
{/each}

{#if asking}
  <Confirm title={say(asking.lacks ? 'vote.name.voter' : 'vote.name.spare')} yes={say('vote.name')} no={say('vote.not')} agree={name} close={() => (asking = undefined)}>
    <label>
      {say('vote.which')}
      <select bind:value={chosen}>
        <option value="">{say('vote.choose')}</option>
        {#each boxesOf(asking) as s (s.id)}<option value={s.id}>{labelOf(s)}</option>{/each}
      </select>
    </label>
    <p class="notice">{say('settings.voter.cost')}</p>
    {#if trouble}<p class="notice" role="alert">{trouble}</p>{/if}
  </Confirm>
{/if}

<style>
  p {
    margin: 8px 0;
  }
</style>
