<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Tabs from '../../parts/Tabs.svelte';
  import { say } from '../../words/words.svelte';
  import AnswersForm from './AnswersForm.svelte';
  import CallerForm from './CallerForm.svelte';
  import CorrectForm from './CorrectForm.svelte';
  import DescribeForm from './DescribeForm.svelte';
  import SeenForm from './SeenForm.svelte';
  import { editsOf, type Edit } from './buttons';
  import { titleWords } from './titles';

  // Everything that the desk can change about what was reported, a tab for each form. Each form keeps its draft.
  const { desk, incident: i, first, close }: { desk: Desk; incident: Shown; first: Edit | undefined; close: () => void } = $props();

  const forms = { describe: DescribeForm, last_seen: SeenForm, correct: CorrectForm, caller: CallerForm, asked: AnswersForm };
  // The tabs stay as they were when the dialog opened, so that none goes while somebody types in it.
  // svelte-ignore state_referenced_locally
  const edits = [...new Set([...editsOf(i, desk.county.category(i.category)), ...(first ? [first] : [])])];
  // svelte-ignore state_referenced_locally
  let open = $state(first ?? edits[0] ?? 'correct');
  const Form = $derived(forms[open]);
</script>

<Dialog title={say('desk.edit.title', { what: titleWords(desk, i) })} {close}>
  <div>
    <Tabs tabs={edits.map((id) => ({ id, title: say(`desk.edit.${id}`) }))} bind:open><Form {desk} incident={i} {close} /></Tabs>
  </div>
</Dialog>

<style>
  /* One height for all forms, so that the tabs do not move under the pointer. */
  div {
    display: flex;
    flex-direction: column;
    height: 500px;
    max-height: calc(68vh / var(--zoom, 1));
  }
  div :global([role='tabpanel']) {
    margin: 0 -8px;
    padding: 12px 8px 0;
  }
</style>
