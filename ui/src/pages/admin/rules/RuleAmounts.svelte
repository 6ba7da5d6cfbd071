<script lang="ts">
  import { untrack } from 'svelte';
  import { say } from '../../../words/words.svelte';
  import { amountsOf, type Amount, valueOf } from './amounts';

  // A length of time, or the rings of an alarm: numbers with their units.
  interface Props {
    rings: boolean;
    label: string;
    value: string;
    placeholder: string;
    /** The id of the notice that says what is wrong, if something is. */
    notice: string | undefined;
    type: (value: string) => void;
    check: () => void;
  }
  const { rings, label, value, placeholder, notice, type, check }: Props = $props();

  let amounts = $state<Amount[]>([]);
  $effect.pre(() => {
    // What is being typed stays as it is; a value from elsewhere, as after an undo, replaces it.
    if (value !== untrack(() => (amounts.length ? valueOf(amounts, rings) : undefined))) amounts = amountsOf(value, rings);
  });
  const units = $derived(rings ? (['metres', 'km', 'county'] as const) : (['s', 'm', 'h', 'd'] as const));
  const nameOf = (k: number): string => (rings ? say('rules.ring', { n: k + 1 }) : label);

  function change(next: Amount[], done = true): void {
    amounts = next;
    type(valueOf(next, rings));
    if (done) check();
  }

  const put = (k: number, part: Partial<Amount>, done: boolean): void => change(amounts.map((a, n) => (n === k ? { ...a, ...part } : a)), done);

  /** The whole county stays the last ring. */
  function addRing(): void {
    const last = amounts.filter((a) => a.unit === 'county');
    change([...amounts.filter((a) => a.unit !== 'county'), { number: '', unit: 'km' }, ...last], false);
  }
</script>

<fieldset>
  <legend>{label}</legend>
  {#each amounts as a, k (k)}
    <div>
      {#if rings}<span aria-hidden="true">{nameOf(k)}</span>{/if}
      {#if a.unit !== 'county'}
        <input inputmode="decimal" maxlength="20" aria-label={nameOf(k)} value={a.number} placeholder={rings ? '' : placeholder} aria-invalid={notice !== undefined} aria-describedby={notice} oninput={(e) => put(k, { number: e.currentTarget.value }, false)} onchange={check} />
      {/if}
      <select aria-label={say('rules.unit', { of: nameOf(k) })} value={a.unit} onchange={(e) => put(k, { unit: e.currentTarget.value as Amount['unit'] }, true)}>
        {#each units as unit (unit)}<option value={unit}>{say(`rules.unit.${unit}`)}</option>{/each}
      </select>
      {#if rings}
        <button type="button" class="plain" aria-label={say('rules.ring.remove', { n: k + 1 })} onclick={() => change(amounts.filter((_, n) => n !== k))}>✕</button>
      {/if}
    </div>
  {:else}
    <p class="quiet">{say('rules.ring.none')}</p>
  {/each}
  {#if rings}<button type="button" class="more" onclick={addRing}>{say('rules.ring.add')}</button>{/if}
</fieldset>

<style>
  fieldset {
    min-width: 0;
  }
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
    max-width: 380px;
    margin-top: 5px;
  }
  span {
    flex: none;
    margin-right: 6px;
  }
  input {
    flex: 1 1 4em;
    min-width: 0;
  }
  select {
    flex: none;
    width: auto;
  }
  span + select {
    flex: 1;
  }
  .plain {
    padding: 8px;
  }
  .more {
    margin-top: 8px;
  }
</style>
