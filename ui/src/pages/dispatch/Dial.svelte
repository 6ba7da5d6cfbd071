<script lang="ts">
  import { say } from '../../words/words.svelte';

  // A number within a line of text, which dials. Its target reaches beyond the line.
  const { number, label }: { number: string; label: 'desk.caller.call' | 'desk.responder.call' } = $props();

  const grouped = $derived(number.replace(/^(1\d\d)(\d{4})(\d{4})$/, '$1 $2 $3'));
</script>

<a class="figures" href="tel:{number.replace(/[^+\d]/g, '')}" aria-label={say(label, { number: grouped })}>{grouped}</a>

<style>
  a {
    display: inline-block;
    margin: -11px 0;
    color: inherit;
    line-height: 44px;
    text-decoration: none;
  }
  a:hover {
    text-decoration: underline;
  }
</style>
