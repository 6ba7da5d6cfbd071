<script lang="ts">
  import { onMount } from 'svelte';
  import { say } from '../../words/words.svelte';
  import { tidy } from './code';
  import type { Enrolment } from './enrolment.svelte';
  import Trouble from '../../parts/Trouble.svelte';

  // Enters the eight digits of an invitation, read out or sent by SMS.
  const { enrolment }: { enrolment: Enrolment } = $props();
  let digits = $state('');
  /** The station that issued the digits; empty for this one. */
  let inviter = $state('');
  const whole = $derived(digits.length === 9);
  const townships = $derived([...new Set(enrolment.inviters.map((s) => s.township))]);

  onMount(() => void enrolment.loadInviters());

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    if (whole) void enrolment.loadInvitation(inviter ? `${digits}_${inviter}` : digits);
  }
</script>

<h1>{say('enrol.code.title')}</h1>
<form class="card" onsubmit={submit}>
  {#if enrolment.inviters.length}
    <label>
      {say('enrol.code.inviter')}
      <select bind:value={inviter}>
        <option value="">{enrolment.entry?.station.name}</option>
        {#each townships as township (township)}
          <optgroup label={township}>
            {#each enrolment.inviters.filter((s) => s.township === township) as s (s.id)}<option value={s.id}>{s.name}</option>{/each}
          </optgroup>
        {/each}
      </select>
    </label>
  {/if}
  <label>
    {say('enrol.code.label')}
    <input
      inputmode="numeric"
      autocomplete="one-time-code"
      placeholder="1234 5678"
      required
      value={digits}
      oninput={(e) => (digits = e.currentTarget.value = tidy(e.currentTarget.value))}
    />
  </label>
  <Trouble said={enrolment.trouble} />
  <button type="submit" class="act" disabled={!whole || enrolment.busy}>{say('enrol.next')}</button>
</form>
<p class="quiet">{say('enrol.code.help')}</p>
<p><a href="/enrol?lost">{say('door.lost')}</a></p>

<style>
  input {
    min-height: 64px;
    font-size: 30px;
    font-weight: 700;
    letter-spacing: 0.06em;
    text-align: center;
    font-variant-numeric: tabular-nums;
  }
  p {
    margin: 12px 0;
  }
</style>
