<script lang="ts">
  import { untrack } from 'svelte';
  import type { InputView } from '../../../lib/api/api';
  import { Problem } from '../../../lib/api/client';
  import type { County } from '../../../lib/county/county.svelte';
  import { Draft } from '../../../lib/outbox/draft.svelte';
  import { chosen, say } from '../../../words/words.svelte';
  import PlaceField from '../../../map/PlaceField.svelte';
  import { byPinyin } from '../health';
  import InputFacts from './InputFacts.svelte';
  import { fieldsOf, rebased, settingsOf } from './inputform';
  import { type Inputs, refusalOf } from './inputs.svelte';
  import { callsWords } from './inputstatus';
  import { reveal } from '../reveal';

  // Adds an input, or changes its settings.
  interface Props {
    inputs: Inputs;
    county: County;
    stationName: (id: string) => string;
    /** Absent for a new one. */
    input: InputView | undefined;
    /** id is the input to show next. */
    close: (id: string | undefined) => void;
  }
  const { inputs, county, stationName, input, close }: Props = $props();

  /** As alerts.MaxInputName. */
  const maxName = 40;

  // The draft keeps the settings and version that it began with, so that it never overwrites a later change unseen.
  const draft = untrack(() => {
    const start = input ?? { station: inputs.station };
    return new Draft(`input.${input?.id ?? ''}`, { fields: fieldsOf(start), base: fieldsOf(start), version: input?.version ?? 0 });
  });
  const form = $derived(draft.value.fields);
  let wireless = $state(Boolean(draft.value.fields.topic));
  let busy = $state(false);
  let trouble = $state('');
  let stale = $state(false);

  const stations = $derived(county.stations.map((s) => s.id).sort((a, b) => byPinyin(stationName(a), stationName(b))));
  const category = $derived(county.category(form.category));

  function leave(id: string | undefined): void {
    draft.clear();
    close(id);
  }

  async function save(e: SubmitEvent): Promise<void> {
    e.preventDefault();
    const settings = settingsOf($state.snapshot(form));
    [stale, trouble] = [false, settings ? '' : say('inputs.silence.wrong')];
    if (!settings) return;
    busy = true;
    try {
      leave((await (input ? inputs.change(input, { do: 'edit', version: draft.value.version, settings }) : inputs.add(settings))).id);
    } catch (error) {
      if (input && error instanceof Problem && error.body.code === 'stale') catchUp(input);
      else trouble = refusalOf(error);
    }
    busy = false;
  }

  function catchUp(latest: InputView): void {
    const { fields, base } = $state.snapshot(draft.value);
    Object.assign(draft.value, { fields: rebased(fields, base, fieldsOf(latest)), base: fieldsOf(latest), version: latest.version });
    [stale, trouble] = [true, say('inputs.stale')];
  }

  const focus = (field: HTMLElement): void => field.focus();
</script>

<form class="card" onsubmit={save} aria-busy={busy}>
  <h2>{input ? say('inputs.edit.title', { name: input.name }) : say('inputs.add')}</h2>
  <p class="notice" id="input-kept">{say('inputs.kept')}</p>
  <label>{say('inputs.name')}<input {@attach focus} required maxlength={maxName} placeholder={say('inputs.name.hint')} aria-describedby="input-kept" bind:value={form.name} /></label>
  <div class="pair">
    <label>
      {say('admin.station')}
      <select required bind:value={form.station}>
        <option value="" disabled>{say('inputs.station.choose')}</option>
        {#each stations as id (id)}<option value={id}>{stationName(id)}</option>{/each}
      </select>
    </label>
    <label>
      {say('inputs.category')}
      <select required aria-describedby="input-calls" bind:value={form.category}>
        <option value="" disabled>{say('inputs.category.choose')}</option>
        {#each [true, false] as alarm (alarm)}
          <optgroup label={say(alarm ? 'inputs.category.alarms' : 'inputs.category.matters')}>
            {#each county.categories.filter((c) => c.alarm === alarm && !c.test) as c (c.id)}<option value={c.id}>{c.name[chosen.language]}</option>{/each}
          </optgroup>
        {/each}
      </select>
    </label>
  </div>
  <p id="input-calls" aria-live="polite">{category ? callsWords(category) : ''}</p>
  {#if input && form.station !== input.station}<p class="notice">{say('inputs.station.moved')}</p>{/if}
  <PlaceField {county} bind:place={form.place} hint="inputs.place.hint" unplaced={form.place.words ? 'inputs.place.words' : 'inputs.place.default'} />
  <div>
    <div class="silence">
      <label>{say('inputs.silence')}<input inputmode="decimal" maxlength="10" aria-describedby="input-silence" bind:value={form.silence.amount} /></label>
      <select aria-label={say('inputs.silence.unit')} bind:value={form.silence.unit}>
        {#each ['hours', 'days'] as const as unit (unit)}<option value={unit}>{say(`inputs.unit.${unit}`)}</option>{/each}
      </select>
    </div>
    <small class="quiet" id="input-silence">{say('inputs.silence.hint')}</small>
  </div>
  <details bind:open={wireless}>
    <summary>{say('inputs.wireless')}</summary>
    <label>{say('inputs.topic')}<input maxlength="200" autocapitalize="off" spellcheck="false" aria-describedby="input-topic" bind:value={form.topic} /></label>
    <small class="quiet" id="input-topic">{say('inputs.topic.hint')}</small>
  </details>
  {#if trouble}<p class="notice" role="alert" {@attach reveal}>{trouble}</p>{/if}
  {#if stale && input}<InputFacts {input} {county} station={stationName(input.station)} />{/if}
  <div class="buttons">
    <button class="act" disabled={busy}>{say('villages.save')}</button>
    <button type="button" disabled={busy} onclick={() => leave(input?.id)}>{say('inputs.cancel')}</button>
  </div>
</form>

<style>
  form {
    gap: 10px;
    padding: 16px;
  }
  h2 {
    font-size: 1.3em;
  }
  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(200px, 100%), 1fr));
    gap: 10px;
  }
  .silence {
    display: grid;
    grid-template-columns: minmax(0, 10em) 7em;
    align-items: end;
    gap: 8px;
  }
  /* The buttons come into view with it. */
  [role='alert'] {
    scroll-margin-bottom: 70px;
  }
  summary {
    padding: 10px 0;
  }
</style>
