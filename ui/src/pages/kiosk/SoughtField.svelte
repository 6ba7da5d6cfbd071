<script lang="ts">
  import type { Category } from '../../lib/api/api';
  import { chosen, say } from '../../words/words.svelte';
  import { soughtQuestion } from './sought';

  // The first field in the report of a search: whom to look for.
  let { category, value = $bindable() }: { category: Category | undefined; value: string } = $props();
  const q = $derived(soughtQuestion(category));
</script>

{#if q}
  <label><strong>{q.name[chosen.language]}</strong> <small class="quiet">{say('kiosk.sought.hint')}</small><input bind:value maxlength="200" autocomplete="off" /></label>
{/if}
