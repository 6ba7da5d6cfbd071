<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { say, sayName } from '../../words/words.svelte';

  // The areas that contain the place, who is responsible there, and the grid's own people.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  const whose = $derived(i.jurisdiction);
  // A village with a single grid has the same name twice.
  const path = $derived((whose?.path ?? []).filter((name, k, all) => name !== all[k - 1]));
</script>

{#if whose && path.length}
  <dt>{say('whose.path')}</dt>
  <dd>{path.join(' › ')}</dd>
  {#if whose.handles}<dt>{say('whose.handles')}</dt><dd>{sayName('level', whose.level)} · {whose.handles}</dd>{/if}
  {#if whose.people?.length}<dt>{say('whose.people')}</dt><dd>{whose.people.map((p) => desk.county.nameOf(p)).join(' · ')}</dd>{/if}
{/if}
