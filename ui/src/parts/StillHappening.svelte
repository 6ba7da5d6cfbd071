<script lang="ts">
  import { say } from '../words/words.svelte';

  // Asked when an answer leads to a sealed category. Without an answer it is happening now, and the police are called.
  let { over = $bindable() }: { over: boolean } = $props();
</script>

<!-- It appears under the finger: a double touch on the answer before it must not keep the police away. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
<fieldset onclickcapture={(e) => e.detail > 1 && e.preventDefault()}>
  <legend>{say('still.ask')}</legend>
  <label class="choice"><input type="radio" bind:group={over} value={false} />{say('still.now')}</label>
  <label class="choice"><input type="radio" bind:group={over} value={true} />{say('still.over')}</label>
</fieldset>

<style>
  fieldset {
    display: flex;
    flex-flow: row wrap;
    gap: 0 24px;
  }
  legend {
    padding: 0;
    font-weight: 700;
  }
</style>
