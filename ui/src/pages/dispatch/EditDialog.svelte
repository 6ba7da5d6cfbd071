<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { say } from '../../words/words.svelte';
  import EditForm from './EditForm.svelte';
  import Particulars from './Particulars.svelte';
  import { isEditable } from './buttons';
  import { titleWords } from './titles';

  // All that was reported on one sheet: what this person can change, beside the rest.
  const { desk, incident: i, close }: { desk: Desk; incident: Shown; close: () => void } = $props();

  // The form stays while somebody types in it, even if the incident ends meanwhile.
  // svelte-ignore state_referenced_locally
  const edits = isEditable(i);
</script>

<Dialog title={say(edits ? 'desk.edit.title' : 'desk.particulars.title', { what: titleWords(desk, i) })} {close} wide={edits}>
  <div class={{ edits }}>
    {#if edits}<EditForm {desk} incident={i} {close} />{/if}
    <!-- It scrolls, so keys have to reach it. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <section aria-label={say('desk.particulars')} tabindex="0"><Particulars {desk} incident={i} answers={!edits} /></section>
  </div>
</Dialog>

<style>
  .edits {
    display: grid;
    grid-template-columns: minmax(0, 4fr) minmax(0, 3fr);
    align-items: start;
    gap: 16px 28px;
    max-height: calc(100vh / var(--zoom, 1) - 180px);
  }
  .edits section {
    max-height: inherit;
    overflow-y: auto;
  }
  @media (max-width: 800px) {
    .edits {
      grid-template-columns: minmax(0, 1fr);
      max-height: none;
    }
  }
</style>
