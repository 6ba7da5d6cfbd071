<script lang="ts">
  import type { Place, Shown } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { appendToDraft, Draft, draftOf } from '../../lib/outbox/draft.svelte';
  import ClueForm, { unplaced } from '../../parts/ClueForm.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import OwnSightings from '../../parts/OwnSightings.svelte';
  import Spots from '../../parts/Spots.svelte';
  import { say } from '../../words/words.svelte';

  // Reports a clue, seen or not seen, with a second tap. More details are optional. A phone without a position asks where: the
  // place of the report would look as if somebody had been there.
  const { desk, incident: i, seen, close, sent }: { desk: Desk; incident: Shown; seen: boolean; close: () => void; sent: () => void } = $props();

  /** The radius that counts as searched when somebody reports that nobody is there, in metres. */
  const searched = 100;

  // svelte-ignore state_referenced_locally
  let more = $state(draftOf(`clue.${i.id}`) !== undefined);
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`clue.spot.${i.id}`, { words: '' });
  const words = $derived(draft.value.words.trim());
  /** A position that arrives while somebody types does not take the field away. */
  const here = $derived(draft.value.words ? undefined : desk.here());
  const what = $derived(seen ? 'seen' : 'unseen');

  let withMe = $state(false);
  /** Where no find can be reported, the sighting says it. Otherwise its words would outlast a find that is taken back. */
  const inWords = $derived(withMe && !i.may?.includes('found_reported'));

  function done(): void {
    if (withMe && !inWords) void desk.do(i.id, { kind: 'found_reported' });
    close();
    sent();
  }

  function send(place: Place): void {
    draft.sent(desk.do(i.id, { kind: 'clue', seen, place, seen_at: new Date(clock.now).toISOString(), ...(seen ? {} : { searched }), ...(inWords ? { words: say('ending.with_me') } : {}) }));
    done();
  }

  function tellMore(): void {
    if (words) appendToDraft(`clue.${i.id}`, 'spot', words);
    if (inWords) appendToDraft(`clue.${i.id}`, 'words', say('ending.with_me'));
    draft.clear();
    more = true;
  }
</script>

<Dialog title={say(seen ? 'phone.clue.seen' : 'phone.clue.unseen')} {close}>
  {#if more}
    <ClueForm {desk} incident={i} {seen} {done} />
  {:else}
    {#if seen}
      <fieldset>
        <legend>{say('ending.with_me.ask')}</legend>
        <label class="choice"><input type="radio" name="with" value={false} bind:group={withMe} /> {say('ending.with_me.not')}</label>
        <label class="choice"><input type="radio" name="with" value={true} bind:group={withMe} /> {say('ending.with_me')}</label>
      </fieldset>
    {/if}
    {#if here}
      <p>{say(`phone.clue.${what}.here`, { n: searched })}</p>
    {:else}
      <p>{say(`clue.ask.${what}`)}</p>
      <div class="spots"><Spots county={desk.county} around={i.place} choose={send} /></div>
      <label>{say('clue.other')} <small class="quiet">{say('clue.ask.unknown')}</small><input bind:value={draft.value.words} maxlength="100" autocomplete="off" /></label>
    {/if}
    <button type="button" class="act" data-first onclick={() => send(here ?? (words ? { words } : unplaced))}>{say('phone.clue.send')}</button>
    <button type="button" onclick={tellMore}>{say('phone.clue.more')}</button>
    {#if seen && !i.team?.whole}<OwnSightings {desk} incident={i} />{/if}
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
  .spots {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 8px;
    margin: 10px 0;
  }
  .spots :global(button) {
    min-height: 56px;
  }
  .act {
    min-height: 72px;
    font-size: 22px;
  }
</style>
