<script lang="ts">
  import type { Category } from '../../lib/api/api';
  import { roleWords } from '../../words/roles.svelte';
  import { chosen, say, sayName } from '../../words/words.svelte';

  // What the category requires before an incident is closed.
  const { category }: { category: Category | undefined } = $props();

  const evidence = $derived(category?.evidence ?? []);
</script>

{#if category}
  <section aria-label={say('needs.title')}>
    <p>
      <strong>{say('needs.handles')}</strong>
      {category.handles?.length ? roleWords(category.handles) : say('needs.all')}
    </p>
    {#if category.codes?.length}
      <p><strong>{say('needs.codes')}</strong> {category.codes.map((c) => c.name[chosen.language]).join(' · ')}</p>
    {/if}
    {#if evidence.length}
      <p>
        <strong>{say('needs.evidence')}</strong>
        {evidence.map((k) => sayName('evidence', k)).join(' · ')}
        {#if evidence.length === 1 && evidence[0] === 'words'}<span class="quiet">({say('needs.words')})</span>{/if}
      </p>
    {/if}
  </section>
{/if}

<style>
  section {
    padding: 8px 12px;
    border-left: 4px solid var(--line);
  }
</style>
