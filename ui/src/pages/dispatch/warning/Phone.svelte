<script lang="ts">
  import { say } from '../../../words/words.svelte';

  // A number to dial by hand: a mobile number in groups of 3, 4 and 4.
  const { number }: { number: string | undefined } = $props();
</script>

<span class={['figures', { quiet: !number }]}>{number ? number.replace(/^(1\d\d)(\d{4})(\d{4})$/, '$1 $2 $3') : say('roll.miss.no_number')}</span>

<style>
  span {
    white-space: nowrap;
  }
</style>
