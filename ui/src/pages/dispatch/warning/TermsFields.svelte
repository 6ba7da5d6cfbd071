<script lang="ts">
  import type { WarningTerms } from '../../../lib/api/api';
  import { clock } from '../../../lib/time/clock.svelte';
  import LengthLimit from '../../../parts/LengthLimit.svelte';
  import WarningLevel from '../../../parts/WarningLevel.svelte';
  import { say } from '../../../words/words.svelte';
  import { asksAgain, hazards, levels, longest, phonesIn, timeField, type Fields } from './draft';

  let { fields = $bindable(), before, issued }: { fields: Fields; /** of a change */ before: WarningTerms | undefined; /** in seconds; 0 hides the field */ issued: number } = $props();

  // Limits that changed while the field is being edited would disturb the typing.
  const [min, max] = [timeField(clock.now), timeField(clock.now + longest)];
  const phones = $derived(phonesIn(fields).filter((n) => !before || !phonesIn(before).includes(n)).join(say('roll.and')));
</script>

<div class="fields">
  <div class="pair">
    <label>
      {say('roll.form.hazard')}
      <select required bind:value={fields.hazard}>
        <option value="" disabled>{say('roll.form.choose')}</option>
        {#each hazards as h (h)}<option value={h}>{say(`warning.hazard.${h}`)}</option>{/each}
      </select>
    </label>
    <label>{say('roll.form.until')}<input type="datetime-local" required {min} {max} bind:value={fields.until} /></label>
  </div>
  <div class="choices" role="radiogroup" aria-label={say('roll.form.level')}>
    {#each levels as level (level)}
      <label class="choice"><input type="radio" name="level" required value={level} bind:group={fields.level} /><WarningLevel {level} /></label>
    {/each}
  </div>
  <div class="pair">
    <label>{say('roll.form.issuer')}<input required placeholder={say('roll.form.issuer.example')} bind:value={fields.issuer} /><LengthLimit text={fields.issuer} most={40} /></label>
    {#if issued}<label>{say('roll.form.issued')}<input type="datetime-local" required bind:value={() => fields.issued ?? timeField(issued * 1000), (at) => (fields.issued = at)} /></label>{/if}
  </div>
  <label>
    {say('roll.form.advice')} <small class="quiet">{say('roll.form.advice.public')}</small>
    <textarea required rows="3" bind:value={fields.advice}></textarea><LengthLimit text={fields.advice} most={200} />
  </label>
  {#key phones}{#if phones}<label class="choice notice"><input type="checkbox" required />{say('roll.form.phone', { number: phones })}</label>{/if}{/key}
  <div>
    <label class="choice"><input type="checkbox" bind:checked={fields.move} /><span>{say('roll.form.move')} <small class="quiet">{say('roll.form.move.means')}</small></span></label>
    <label class="choice">
      <input type="checkbox" disabled={fields.level === 'red'} bind:checked={() => fields.calls || fields.level === 'red', (on) => (fields.calls = on)} />
      <span>{say('roll.form.calls')} <small class="quiet">{say('roll.form.calls.means')}</small></span>
    </label>
    {#if before}
      <label class="choice">
        <input type="checkbox" bind:checked={() => asksAgain(fields, before), (on) => (fields.askAgain = on)} />
        <span>{say('roll.form.ask_again')} <small class="quiet">{say('roll.form.ask_again.means')}</small></span>
      </label>
    {:else}
      <label class="choice"><input type="checkbox" bind:checked={fields.drill} /><span>{say('app.drill')} <small class="quiet">{say('roll.form.drill.means')}</small></span></label>
    {/if}
  </div>
</div>

<style>
  .fields {
    display: grid;
    align-content: start;
    gap: 8px;
  }
  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(14em, 1fr));
    gap: 8px 12px;
  }
  .choices {
    display: flex;
    flex-wrap: wrap;
    gap: 0 18px;
  }
  .choice {
    gap: 8px;
    line-height: 1.25;
  }
  textarea {
    display: block;
  }
</style>
