<script lang="ts">
  import type { DutyVillage, WarningView } from '../../lib/api/api';
  import { minuteWords } from '../../words/warning';
  import { say } from '../../words/words.svelte';
  import { countNames, countsIn } from './counts';
  import type { Warned } from './warned.svelte';

  // A village's three numbers, and how far they have come.
  const { warned, warning: w, village }: { warned: Warned; warning: WarningView; village: DutyVillage } = $props();

  const fields = $derived(warned.fields(w, village));
  const progress = $derived(warned.progress(w, village));
  const counts = $derived(countsIn(fields));
  const left = $derived(typeof counts === 'string' ? 0 : counts.to_move - counts.moved);
</script>

<section class="card" aria-label={village.name}>
  <p role="status" class={{ notice: progress === 'unsent' || progress === 'provisional' }}>
    <strong>{village.name}</strong>
    {say(`warned.numbers.${progress}`, { time: minuteWords(village.numbers?.at), by: village.numbers?.by ?? '' })}
  </p>
  {#each countNames as name (name)}
    <label>
      <span>
        <strong>{say(`warned.count.${name}`)}</strong>
        <span class="quiet">{name === 'moved' && left ? say('warned.left', { n: left }) : say(`warned.means.${name}`)}</span>
      </span>
      <input class="figures" inputmode="numeric" maxlength="5" autocomplete="off" value={fields[name] ?? ''} oninput={(e) => warned.type(w, village.id, name, e.currentTarget.value)} />
    </label>
  {/each}
</section>

<style>
  p,
  label {
    padding: 10px 14px;
    line-height: 1.25;
  }
  p.notice {
    border-radius: 18px 18px 0 0;
  }
  label {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    border-top: 1px solid var(--line);
  }
  label strong {
    display: block;
    font-size: 21px;
  }
  section label > input.figures {
    flex: none;
    width: 4.4em;
    margin: 0;
    padding: 4px 12px;
    font-size: 30px;
    font-weight: 700;
    line-height: 1.45;
    text-align: right;
  }
  @media (max-height: 600px) {
    p,
    label {
      padding: 3px 10px;
    }
    label .quiet {
      display: none;
    }
    section label > input.figures {
      padding: 0 10px;
      font-size: 24px;
    }
  }
</style>
