<script lang="ts">
  import { untrack } from 'svelte';
  import type { Rest } from '../../lib/api/api';
  import { withTick } from '../../lib/browser/ticks';
  import { clock } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { fieldsOf, restingWords, restOf } from '../../lib/county/rest';
  import { dayOf } from '../../lib/time/times';
  import { say } from '../../words/words.svelte';
  import Trouble from '../../parts/Trouble.svelte';

  // When this person's telephone is not rung.
  const { desk, rest }: { desk: Desk; rest: Rest } = $props();

  const week = [1, 2, 3, 4, 5, 6, 0] as const;
  const bell = $derived(desk.bell);
  const form = $state(untrack(() => fieldsOf(rest, clock.now)));
  /** The form as it was saved last. */
  let saved = $state('');
  const empty = $derived(form.quiet && form.from === form.until);
  const onShift = $derived(desk.county.mySlots.some((s) => Date.parse(s.from) <= clock.now && clock.now < Date.parse(s.until)));
  const now = $derived.by(() => {
    if (onShift) return say('rest.now.shift');
    return bell.view?.resting ? restingWords(bell.view.resting, rest, clock.now) : say('rest.now.not');
  });

  async function save(e: SubmitEvent): Promise<void> {
    e.preventDefault();
    const sent = JSON.stringify(form);
    saved = (await bell.setRest(restOf(form, rest, clock.now))) ? sent : '';
  }
</script>

<form onsubmit={save}>
  <p class="quiet">{say('rest.means')}</p>
  <label class="choice"><input type="checkbox" bind:checked={form.quiet} /><strong>{say('rest.quiet')}</strong></label>
  {#if form.quiet}
    <div class="pair">
      <label>{say('rest.from')}<input type="time" required bind:value={form.from} /></label>
      <label>{say('rest.until')}<input type="time" required bind:value={form.until} /></label>
    </div>
    {#if empty}<Trouble said={say('rest.same')} />{/if}
  {/if}
  <fieldset>
    <legend><strong>{say('rest.days')}</strong></legend>
    <div class="week">
      {#each week as day (day)}<label class="choice"><input type="checkbox" bind:checked={() => form.days.includes(day), (on) => (form.days = withTick(week, form.days, day, on))} />{say(`rest.day.${day}`)}</label>{/each}
    </div>
  </fieldset>
  <div class="pair">
    <label><strong>{say('rest.away')}</strong><input type="date" min={dayOf(clock.now)} bind:value={form.away} /></label>
    {#if form.away}<button type="button" onclick={() => (form.away = '')}>{say('rest.away.clear')}</button>{/if}
  </div>
  <p role="status" class={{ notice: bell.view?.resting }}>{#if saved === JSON.stringify(form)}<strong>{say('rest.saved')}</strong>{/if} {now}</p>
  <Trouble said={bell.trouble} />
  <button type="submit" class="act" disabled={bell.busy || empty}>{say('rest.save')}</button>
</form>

<style>
  form {
    gap: 8px;
    font-size: 17px;
  }
  legend {
    padding: 0;
  }
  .pair {
    display: flex;
    align-items: flex-end;
    gap: 10px;
  }
  .pair label {
    flex: 1;
    min-width: 0;
  }
  .week {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(68px, 1fr));
  }
  .week .choice {
    gap: 5px;
  }
  .act {
    min-height: 56px;
  }
</style>
