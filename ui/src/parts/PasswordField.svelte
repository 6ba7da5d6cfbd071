<script lang="ts">
  import { say } from '../words/words.svelte';

  // A password that can be shown, to avoid typing errors. A quiet field follows the switch of another one.
  let {
    value = $bindable(),
    label,
    fresh = false,
    shown = $bindable(false),
    help = '',
    first = false,
    quiet = false,
  }: { value: string; label: string; fresh?: boolean; shown?: boolean; help?: string; first?: boolean; quiet?: boolean } = $props();

  const id = `password-${Math.random().toString(36).slice(2)}`;
</script>

<div>
  <label for={id}>{label}</label>
  <div class="row">
    <input
      {id}
      type={shown ? 'text' : 'password'}
      autocomplete={fresh ? 'new-password' : 'current-password'}
      autocapitalize="off"
      spellcheck="false"
      required
      aria-describedby={help ? `${id}-help` : undefined}
      data-first={first ? '' : undefined}
      bind:value
    />
    {#if !quiet}
      <button type="button" aria-pressed={shown} onclick={() => (shown = !shown)}>{say(shown ? 'password.hide' : 'password.show')}</button>
    {/if}
  </div>
  {#if help}<p id="{id}-help" class="quiet">{help}</p>{/if}
</div>

<style>
  .row {
    display: flex;
    gap: 8px;
    margin-top: 5px;
  }
  input {
    flex: 1;
    min-width: 0;
  }
  button {
    flex: none;
  }
  p {
    margin-top: 4px;
  }
</style>
