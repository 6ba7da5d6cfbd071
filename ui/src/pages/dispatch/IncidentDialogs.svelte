<script lang="ts">
  import type { Candidate, Candidates, Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import ClueForm from '../../parts/ClueForm.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import ReferForm from '../../parts/ReferForm.svelte';
  import { say } from '../../words/words.svelte';
  import AssignDialog from './AssignDialog.svelte';
  import CallDialog from './CallDialog.svelte';
  import CourseDialog from './CourseDialog.svelte';
  import DeliveryTable from './DeliveryTable.svelte';
  import EditDialog from './EditDialog.svelte';
  import EndDialog from './EndDialog.svelte';
  import FollowUpDialog from './FollowUpDialog.svelte';
  import MergeDialog from './MergeDialog.svelte';
  import TransferDialog from './TransferDialog.svelte';
  import type { IncidentDialog } from './buttons';

  // The open dialog about the selected incident.
  const {
    desk,
    incident: i,
    dialog,
    candidates,
    other,
    step,
    open,
    merge,
    send,
    close,
  }: {
    desk: Desk;
    incident: Shown;
    dialog: IncidentDialog;
    candidates: Candidates | undefined;
    /** The other incident of a merge or its reversal. */
    other: string | undefined;
    /** The step that the form selects first. */
    step: string | undefined;
    open: (step: string) => void;
    merge: () => void;
    send: (people: Candidate[], words: string) => void;
    close: () => void;
  } = $props();
</script>

{#if dialog === 'clue'}
  <Dialog title={say('desk.clue')} {close}><ClueForm {desk} incident={i} secondHand done={close} /></Dialog>
{:else if dialog === 'assign'}
  <AssignDialog {desk} incident={i} {candidates} {send} {close} />
{:else if dialog === 'wave'}
  <CallDialog {desk} incident={i} costs={candidates?.costs ?? []} {close} />
{:else if dialog === 'deliveries'}
  <Dialog title={say('delivery.title')} {close}><DeliveryTable {desk} incident={i} /></Dialog>
{:else if dialog === 'edit'}
  <EditDialog {desk} incident={i} {close} />
{:else if dialog === 'transfer'}
  <TransferDialog {desk} incident={i} {close} />
{:else if dialog === 'merge'}
  <MergeDialog {desk} incident={i} first={other} {close} />
{:else if dialog === 'end'}
  <EndDialog {desk} incident={i} step={open} {merge} {close} />
{:else if dialog === 'refer'}
  <Dialog title={say('refer.button')} {close}><ReferForm {desk} incident={i} done={close} /></Dialog>
{:else if dialog === 'followed_up' || dialog === 'rated'}
  <FollowUpDialog {desk} incident={i} calls={dialog === 'followed_up'} {close} />
{:else}
  {const about = $derived(other ? desk.county.incidents.get(other) : i)}
  {#if about}{#key step}<CourseDialog {desk} incident={about} action={dialog} {step} {close} />{/key}{/if}
{/if}
