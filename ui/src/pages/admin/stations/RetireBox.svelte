<script lang="ts">
  import { onMount } from 'svelte';
  import type { Retirement, StationHealth } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { dayOf } from '../../../lib/time/times';
  import Dialog from '../../../parts/Dialog.svelte';
  import { reasonOf } from '../../../words/reason';
  import { chosen, say } from '../../../words/words.svelte';
  import { reveal } from '../reveal';
  import UnrungList from '../UnrungList.svelte';
  import OpenThere, { hasNews } from './OpenThere.svelte';

  // Asks what happened to a box, says what is lost, and takes the box out of the county.
  interface Props {
    client: Client;
    /** As it was when the dialog opened: its id never means the village's next box. */
    station: Pick<StationHealth, 'id' | 'name' | 'township'>;
    /** Leads to pairing, with a village chosen, or with none if it is empty. */
    pair: (village: string) => void;
    close: () => void;
  }
  const { client, station, pair, close }: Props = $props();

  type Why = 'dead' | 'reset' | 'stolen' | 'former';

  let why = $state<Why>();
  /** The station's box, or the former one that was chosen. */
  let box = $state.raw<Retirement>();
  let typed = $state('');
  let busy = $state(false);
  let trouble = $state('');
  let done = $state(false);

  const how = $derived(why === 'dead' || why === 'reset' ? 'replace' : 'expel');
  const pathOf = (id: string): string => `/v1/stations/${encodeURIComponent(id)}/retirement`;

  async function attempt(work: () => Promise<void>): Promise<void> {
    if (busy) return;
    [busy, trouble] = [true, ''];
    await work().catch((e: unknown) => (trouble = reasonOf(e)));
    busy = false;
  }

  function look(id: string, next?: Why): void {
    void attempt(async () => {
      box = await client.get<Retirement>(pathOf(id));
      [why, typed] = [next, ''];
    });
  }

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    void attempt(async () => {
      if (!box) return;
      const [path, shown] = [pathOf(box.station), box.open];
      // An alarm may have begun since the admin read this. An expulsion never waits for one.
      if (how === 'replace') box = await client.get<Retirement>(path);
      if (hasNews(shown, box.open)) return void (trouble = say('guard.news'));
      const { open = [] } = await client.change<Retirement>(path, { how, name: typed });
      box = { ...box, open };
      done = true;
    });
  }

  const focus = (element: HTMLElement): void => element.focus();

  onMount(() => look(station.id));
</script>

<Dialog title={say('retire.title', { name: `${station.township} ${station.name}`.trim() })} {close}>
  <form onsubmit={submit} aria-busy={busy}>
    {#if !box}
      {#if trouble}<button type="button" onclick={() => look(station.id)}>{say('signin.retry')}</button>
      {:else}<p class="quiet" role="status">{say('retire.checking')}</p>{/if}
    {:else if !why}
      <p><strong>{say(box.retired ? 'retire.already' : 'retire.ask')}</strong></p>
      {#if !box.retired}
        {#each ['dead', 'reset', 'stolen'] as const as w (w)}
          <button type="button" class="why" onclick={() => (why = w)}>{say(`retire.why.${w}`)}</button>
        {/each}
      {/if}
      {#each box.former ?? [] as f (f.station)}
        <button type="button" class="why" onclick={() => look(f.station, 'former')}>{say('retire.why.former', { day: dayOf(f.at), id: f.station })}</button>
      {/each}
    {:else if done}
      <p role="status">{say(`retire.done.${why}`, { name: box.name })}</p>
      <OpenThere open={box.open} />
      <div class="buttons">
        {#if why !== 'former'}<button type="button" class="act" onclick={() => pair(why === 'reset' ? '' : (box?.place ?? ''))}>{say('pair.title')}</button>{/if}
        <button type="button" {@attach focus} onclick={close}>{say('pair.done')}</button>
      </div>
    {:else if box.obstacle}
      <p class="notice" role="alert">{box.obstacle.text[chosen.language]}</p>
      <button type="button" {@attach focus} onclick={() => look(station.id)}>{say('retire.back')}</button>
    {:else}
      {#if why === 'dead' && box.alive}<p class="notice">{say('retire.alive')}</p>{/if}
      <OpenThere open={box.open} />
      <p><strong>{say('retire.follows')}</strong></p>
      <ul>
        {#each box[how] ?? [] as line, k (k)}<li>{line[chosen.language]}</li>{/each}
      </ul>
      {#if how === 'expel'}<UnrungList people={box.unrung ?? []} />{/if}
      <label>{say('retire.type', { name: box.name })}<input required autocomplete="off" maxlength="100" bind:value={typed} /></label>
      <div class="buttons">
        <button class="act" disabled={busy}>{say(`retire.do.${why}`)}</button>
        <button type="button" onclick={() => look(station.id)}>{say('retire.back')}</button>
      </div>
    {/if}
    {#if trouble}<p class="notice" role="alert" {@attach reveal}>{trouble}</p>{/if}
  </form>
</Dialog>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
    overflow-wrap: anywhere;
  }
  p {
    margin: 0;
  }
  .why {
    text-align: left;
  }
  ul {
    padding-left: 1.2em;
    list-style: disc;
  }
  li + li {
    margin-top: 4px;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
