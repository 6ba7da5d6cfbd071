<script lang="ts">
  import { say } from '../words/words.svelte';

  // A link that dials a number as somebody has written it.
  const { number, label = 'desk.caller.call' }: { number: string; label?: 'desk.caller.call' | 'desk.responder.call' } = $props();
</script>

<a href="tel:{number.replace(/[^+\d]/g, '')}">{say(label, { number })}</a>

<style>
  a {
    display: inline-flex;
    align-items: center;
    min-height: 44px;
    font-weight: 600;
  }
</style>
