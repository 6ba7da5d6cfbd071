<script lang="ts">
  import type { Place, Shown } from '../../lib/api';
  import type { Desk } from '../../lib/desk.svelte';
  import { draftOf } from '../../lib/draft.svelte';
  import { pointOf } from '../../lib/geo';
  import ClueForm from '../../parts/ClueForm.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { say } from '../../words/words.svelte';

  // Reports a clue, seen or not seen, with a second tap. More details are optional.
  const { desk, incident: i, seen, close, sent }: { desk: Desk; incident: Shown; seen: boolean; close: () => void; sent: () => void } = $props();

  /** The radius that counts as searched when somebody reports that nobody is there, in metres. */
  const searched = 100;

  // svelte-ignore state_referenced_locally
  let more = $state(draftOf(`clue.${i.id}`) !== undefined);
  const at = $derived<Place>(desk.here() ?? pointOf(i.place) ?? { ...i.place });
  const says = $derived(say(`phone.clue.${seen ? 'seen' : 'unseen'}.${desk.here() ? 'here' : 'place'}`, { n: searched }));

  function done(): void {
    close();
    sent();
  }

  function send(): void {
    void desk.do(i.id, { kind: 'clue', seen, place: at, seen_at: new Date().toISOString(), ...(seen ? {} : { searched }) });
    done();
  }
</script>

<Dialog title={say(seen ? 'phone.clue.seen' : 'phone.clue.unseen')} {close}>
  {#if more}
    <ClueForm {desk} incident={i} {seen} {done} />
  {:else}
    <p>{says}</p>
    <button type="button" class="act" data-first onclick={send}>{say('phone.clue.send')}</button>
    <button type="button" onclick={() => (more = true)}>{say('phone.clue.more')}</button>
  {/if}
</Dialog>

<style>
  p {
    font-size: 19px;
  }
  button {
    width: 100%;
    min-height: 60px;
    margin-top: 12px;
  }
  .act {
    min-height: 72px;
    font-size: 22px;
  }
</style>
