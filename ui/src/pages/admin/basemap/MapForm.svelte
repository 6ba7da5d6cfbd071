<script lang="ts">
  import { untrack } from 'svelte';
  import { Draft } from '../../../lib/outbox/draft.svelte';
  import { say } from '../../../words/words.svelte';
  import type { MapChange, Wish } from './mapchange.svelte';
  import { fitTogether, isTiles, sizeWords, withFiles } from './mapfiles';
  import MapOutcome from './MapOutcome.svelte';

  // Chooses the files of a new base map by button or drag and drop. The input is kept until a station has accepted it.
  const { change, first }: { change: MapChange; first: boolean } = $props();

  const draft = new Draft<Wish & Record<string, unknown>>('basemap', { title: '', credit: '', datum: 'auto' });
  let files = $state.raw<File[]>([]);
  let over = $state(false);
  const tiles = $derived(files.some(isTiles));
  const data = $derived(tiles ? (['auto', 'wgs84', 'gcj02'] as const) : (['auto', 'wgs84', 'gcj02', 'bd09'] as const));
  const together = $derived(fitTogether(files));

  function add(more: FileList | null | undefined): void {
    files = withFiles(files, [...(more ?? [])]);
  }

  function drop(e: DragEvent): void {
    e.preventDefault();
    over = false;
    add(e.dataTransfer?.files);
  }

  async function send(e: SubmitEvent): Promise<void> {
    e.preventDefault();
    if (!files.length || !together || change.busy) return;
    const { title, credit, datum } = draft.value;
    await change.check(files, { title, credit, datum: datum !== 'auto' && (data as readonly string[]).includes(datum) ? datum : '' });
  }

  $effect(() => {
    if (!change.accepted) return;
    files = [];
    untrack(() => draft.clear());
  });
</script>

<form class={['card pane', { aside: change.preview }]} aria-labelledby="new-map" onsubmit={send}>
  <h2 id="new-map">{say(first ? 'basemap.first' : 'basemap.new')}</h2>
  <div
    class={['drop', { over }]}
    role="group"
    aria-label={say('basemap.files')}
    ondragover={(e) => {
      e.preventDefault();
      over = true;
    }}
    ondragleave={() => (over = false)}
    ondrop={drop}
  >
    <label class="file-button">
      {say('basemap.files')}
      <input
        type="file"
        multiple
        disabled={change.busy}
        onchange={(e) => {
          add(e.currentTarget.files);
          e.currentTarget.value = '';
        }}
      />
    </label>
    <span class="quiet">{say('basemap.drop')}</span>
    {#if files.length}
      <ul>
        {#each files as f (f.name)}
          <li>
            <span>{f.name} <span class="quiet figures">{sizeWords(f.size)}</span></span>
            <button type="button" class="plain" disabled={change.busy} aria-label={say('basemap.drop.not', { file: f.name })} onclick={() => (files = files.filter((g) => g !== f))}>✕</button>
          </li>
        {/each}
      </ul>
    {/if}
  </div>
  {#if !together}<p role="alert">{say('basemap.mixed')}</p>{/if}
  <div class="asks">
    <label>{say('basemap.name.ask')}<input maxlength="80" bind:value={draft.value.title} /></label>
    <label>
      {say('basemap.credit.ask')}
      <input maxlength="200" placeholder={tiles ? say('basemap.credit.own') : say('basemap.credit.like')} bind:value={draft.value.credit} />
    </label>
  </div>
  <fieldset>
    <legend>{say('basemap.datum.ask')}</legend>
    {#each data as d (d)}
      <label class="choice"><input type="radio" name="datum" value={d} bind:group={draft.value.datum} /> {say(`basemap.datum.${d}`)}</label>
    {/each}
    <p class="quiet">{say('basemap.datum.hint')}</p>
  </fieldset>
  {#if !change.preview}<MapOutcome outcome={change.outcome} />{/if}
  <button type="submit" class="act finish" disabled={!files.length || !together || change.busy}>{say('basemap.check')}</button>
</form>

<style>
  form {
    gap: 16px;
  }
  /* The form keeps its files while their map is looked at. */
  .aside {
    display: none;
  }
  .drop {
    gap: 10px 16px;
    padding: 18px;
  }
  ul {
    flex: 1 0 100%;
  }
  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .asks {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(260px, 100%), 1fr));
    gap: 16px;
  }
</style>
