<script lang="ts" module>
  /** What is revoked. */
  export type Ending = { kind: 'whole' } | { kind: 'sign_out' } | { kind: 'remove' } | { kind: 'device'; device: string; name: string };
</script>

<script lang="ts">
  import type { MemberDetail, Unrung } from '../../../lib/api/api';
  import { roleName } from '../../../words/roles.svelte';
  import { say, type Key } from '../../../words/words.svelte';
  import Confirm from '../Confirm.svelte';
  import UnrungList from '../UnrungList.svelte';

  // Revoking takes effect at once everywhere, so the dialog explains the consequences first.
  const { name, ending, work, unrung, end, close }: { name: string; ending: Ending; work: MemberDetail['work']; unrung: Promise<Unrung[] | undefined>; end: () => void; close: () => void } = $props();
  const device = $derived(ending.kind === 'device' ? ending.name : '');
</script>

<Confirm title={say(`end.${ending.kind}` as Key, { device })} agree={end} {close}>
  <p>{say(`end.${ending.kind}.means` as Key, { person: name, device })}</p>
  {#if work && (ending.kind === 'whole' || ending.kind === 'remove')}
    {#if work.incidents}<p class="notice">{say('end.work.incidents', { n: work.incidents })}</p>{/if}
    {#if work.shifts}<p class="notice">{say('end.work.shifts', { n: work.shifts })}</p>{/if}
    {#each work.departments ?? [] as d (d)}<p class="notice">{say('end.work.department', { department: roleName(d) })}</p>{/each}
  {/if}
  {#await unrung}
    <p class="quiet" role="status">{say('unrung.checking')}</p>
  {:then people}
    <UnrungList {people} />
  {/await}
</Confirm>
