<script lang="ts">
  import { untrack } from 'svelte';
  import type { ChangeStationRequest, Loss, Point, StationChanged } from '../../../lib/api/api';
  import { type Client, Problem } from '../../../lib/api/client';
  import type { County } from '../../../lib/county/county.svelte';
  import { fromDatum } from '../../../lib/geo/datum';
  import { draftOf, saveDraft } from '../../../lib/outbox/draft.svelte';
  import { newID } from '../../../lib/browser/ids';
  import { reasonOf } from '../../../words/reason';
  import Dialog from '../../../parts/Dialog.svelte';
  import { chosen, say } from '../../../words/words.svelte';
  import DatumChoice from './DatumChoice.svelte';
  import Losses from '../Losses.svelte';
  import { reveal } from '../reveal';
  import type { Entry } from '../tree';
  import VillageMap from './VillageMap.svelte';

  // Adds, corrects or removes one village or station.
  interface Props {
    client: Client;
    county: County;
    /** Absent for a new one. A village that only a file of borders has joins the list when it is saved. */
    entry: Entry | undefined;
    hasBox: boolean;
    townships: string[];
    reload: () => Promise<void>;
    /** said tells the clerk what happened. */
    close: (said?: string) => void;
  }
  const { client, county, entry, hasBox, townships, reload, close }: Props = $props();
  const station = $derived(entry?.station);

  const kinds = ['village', 'enterprise', 'school', 'hospital', 'checkpoint', 'market', 'police_post', 'township_centre', 'county_centre', 'mobile'] as const;
  const written = (p: Point | undefined): string => (p ? `${p.lon.toFixed(6)},${p.lat.toFixed(6)}` : '');
  const fieldsOf = (s: { name?: string; township?: string; kind?: string; place?: Point | undefined } | undefined) => ({
    name: s?.name ?? '',
    township: s?.township ?? '',
    kind: s?.kind ?? 'village',
    place: written(s?.place),
    datum: s?.place ? 'wgs84' : '',
  });
  type Fields = ReturnType<typeof fieldsOf>;

  const draft = untrack(() => `village.${station?.id ?? entry?.id ?? ''}`);
  const before = $derived(fieldsOf(station ?? (entry && { ...entry, place: entry.village?.place })));
  /** Only what the clerk has changed, so that another admin's correction of the other fields stays. */
  let edits = $state.raw<Partial<Fields>>(draftOf(draft) ?? {});
  const form = $derived({ ...before, ...edits });
  const unsaved = $derived(JSON.stringify(form) !== JSON.stringify(before));
  let busy = $state(false);
  let trouble = $state('');
  let asking = $state.raw<{ change: ChangeStationRequest; losses: Loss[] }>();

  /** Baidu's coordinates, and degrees with minutes, are drawn once the station has converted them. */
  const pin = $derived.by(() => {
    const [lon = NaN, lat = NaN] = form.place.split(/[,\uff0c\s]+/).map(Number);
    const known = Math.abs(lon) <= 180 && Math.abs(lat) <= 85 && (form.datum === 'wgs84' || form.datum === 'gcj02');
    return known ? fromDatum({ lon, lat }, form.datum === 'gcj02' ? 'gcj02' : 'wgs84') : undefined;
  });
  let tapped = $state.raw<Point>();
  let nameInput = $state<HTMLElement>();

  function edit(fields: Partial<Fields>): void {
    edits = { ...edits, ...fields };
    saveDraft(draft, edits);
  }

  function type(place: string): void {
    // Coordinates that are pasted over ours need not be in our datum.
    edit(form.place === written(tapped) || form.place === before.place ? { place, datum: '' } : { place });
  }

  function discard(): void {
    [edits, trouble] = [{}, ''];
    saveDraft(draft, undefined);
    nameInput?.focus();
  }

  function leave(said?: string): void {
    saveDraft(draft, undefined);
    close(said);
  }

  function request(what: ChangeStationRequest['do']): ChangeStationRequest {
    const { name, township, kind, place, datum } = form;
    const fields = { id: newID(), do: what, name, township, kind, ...(!station || place !== before.place || datum !== before.datum ? { place, datum } : {}) };
    if (!station) return fields;
    const was = { id: station.id, name: station.name, kind: station.kind, township: station.township, ...(station.place ? { place: station.place } : {}) };
    return { ...fields, station: station.id, was };
  }

  async function send(change: ChangeStationRequest): Promise<void> {
    [busy, trouble, asking] = [true, '', undefined];
    try {
      const done = await client.change<StationChanged>('/v1/stations', change);
      await reload();
      const warnings = (done.warnings ?? []).map((w) => say('villages.warning', { what: w[chosen.language] }));
      leave([say(done.recorded ? `villages.done.${change.do}` : 'villages.pending', { name: done.station.name }), ...warnings].join(' '));
    } catch (e) {
      const body = e instanceof Problem ? e.body : undefined;
      if (body?.losses && body.confirm) asking = { change: { ...change, confirm: body.confirm }, losses: body.losses };
      else trouble = reasonOf(e);
      if (body?.code === 'list_changed') await reload();
    } finally {
      busy = false;
    }
  }

  function save(e: SubmitEvent): void {
    e.preventDefault();
    void send(request(station ? 'correct' : 'add'));
  }

  const focus = (input: HTMLElement): void => input.focus({ preventScroll: true });
</script>

<form class="card" onsubmit={save} aria-busy={busy}>
  <div class="buttons top">
    <h2>{station?.name ?? say('villages.add')}</h2>
    {#if unsaved}
      <strong class="notice">{say('villages.unsaved')}</strong>
      <button type="button" disabled={busy} onclick={discard}>{say('villages.discard')}</button>
    {/if}
  </div>
  {#if entry && !station}<p class="quiet">{say('villages.unlisted')}</p>{/if}
  <div class="fields">
    <label>{say('villages.name')}<input {@attach focus} bind:this={nameInput} maxlength="30" bind:value={() => form.name, (name) => edit({ name })} /></label>
    <label>{say('villages.township')}<input list="townships" maxlength="30" bind:value={() => form.township, (township) => edit({ township })} /></label>
    <datalist id="townships">{#each townships as name (name)}<option value={name}></option>{/each}</datalist>
    <label>
      {say('villages.kind')}
      <select disabled={hasBox} bind:value={() => form.kind, (kind) => edit({ kind })}>
        {#each kinds as kind (kind)}<option value={kind}>{say(`villages.kind.${kind}`)}</option>{/each}
      </select>
    </label>
    <label class="place">{say('villages.place')}<input aria-describedby="place-hint" maxlength="100" bind:value={() => form.place, type} /></label>
    <DatumChoice bind:value={() => form.datum, (datum) => edit({ datum })} />
  </div>
  <p class="quiet" id="place-hint">{say('villages.place.hint')}</p>
  <VillageMap {county} pin={tapped && form.place === written(tapped) && form.datum === 'wgs84' ? tapped : pin} tap={(at) => edit({ place: written((tapped = at)), datum: 'wgs84' })} />
  {#if trouble}<p class="notice" role="alert" {@attach reveal}>{trouble}</p>{/if}
  <div class="buttons">
    <button class="act" disabled={busy}>{say('villages.save')}</button>
    <button type="button" onclick={() => leave()}>{say('villages.close')}</button>
    {#if station && !hasBox}
      <button type="button" disabled={busy} onclick={() => send(request('remove'))}>{say('villages.remove')}</button>
      <span class="quiet">{say('villages.code', { id: station.id })}</span>
    {/if}
  </div>
</form>

{#if asking}
  {const { change, losses } = $derived(asking)}
  <Dialog title={say(change.do === 'remove' ? 'villages.ask.remove' : 'villages.ask', { name: before.name })} close={() => (asking = undefined)}>
    <Losses {losses} />
    <div class="buttons">
      <button type="button" class="act" onclick={() => send(change)}>{say('villages.yes')}</button>
      <button type="button" data-first onclick={() => (asking = undefined)}>{say('villages.no')}</button>
    </div>
  </Dialog>
{/if}

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
    padding: 18px;
    overflow-wrap: anywhere;
  }
  .fields {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: 8px 12px;
  }
  .place {
    grid-column: span 2;
  }
  .buttons {
    align-items: center;
  }
  /* The fields stay in place when the mark appears. */
  .top {
    min-height: 48px;
  }
  .top .notice {
    margin: 0;
    padding: 4px 10px;
  }
  @media (max-width: 600px) {
    .fields {
      grid-template-columns: minmax(0, 1fr);
    }
    .place {
      grid-column: auto;
    }
  }
</style>
