<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { draftOf, saveDraft } from '../../lib/outbox/draft.svelte';
  import { say } from '../../words/words.svelte';
  import { type Front, insteadOf } from './doors';
  import type { Visit } from './visit.svelte';

  // Leads from a category's form to another category that the same button of the first page stands for.
  // drafts: what the names of the forms' drafts begin with.
  const { desk, visit, id, drafts }: { desk: Desk; visit: Visit; id: string; drafts: string } = $props();

  /** The input goes along, above all the tick for a silent report. Answers belong to their category. */
  function go(to: Front): void {
    const input = draftOf(`${drafts}.${id}`);
    if (input && to.at === 'report') {
      saveDraft(`${drafts}.${to.category}`, { ...input, answers: {} });
      saveDraft(`${drafts}.${id}`, undefined);
    }
    visit.go(to);
  }
</script>

{#each insteadOf(id, desk.county.categories) as b (b.id)}
  <button type="button" onclick={() => go(b.to)}>{say('kiosk.instead', { what: b.title })} ›</button>
{/each}
