<script lang="ts">
  import { say } from '../words/words.svelte';

  // A link that dials a number as somebody has written it.
  const { number, label = 'desk.caller.call', large = false }: { number: string; large?: boolean; label?: 'desk.caller.call' | 'desk.responder.call' } = $props();
</script>

<a class={{ large }} href="tel:{number.replace(/[^+\d]/g, '')}">{say(label, { number })}</a>

<style>
  a {
    display: inline-flex;
    align-items: center;
    min-height: 44px;
    font-weight: 600;
  }
  .large {
    justify-content: center;
    min-height: 56px;
    border: 2px solid;
    border-radius: 12px;
    font-size: 22px;
    text-decoration: none;
  }
</style>
