<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import { isAllowedFor, missingSteps, nextPossibleStep } from '../../lib/incident/requiredsteps';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import PhotoInput from '../../parts/PhotoInput.svelte';
  import TimersEnd from '../../parts/TimersEnd.svelte';
  import { roleWords } from '../../words/roles.svelte';
  import { chosen, say, sayName } from '../../words/words.svelte';
  import Choice from './Choice.svelte';
  import { may } from './buttons';
  import { endingAction, evidenceToBring, reasonsOf, sentHome, type Reason } from './endings';
  import { titleWords } from './titles';

  // Ends an incident or its alarm. One touch on a reason, or its digit, sends it with the words as they stand.
  const { desk, incident: i, step, merge, close }: {
    desk: Desk;
    incident: Shown;
    /** Opens the form of a step that an outcome requires. */
    step: (id: string) => void;
    merge: () => void;
    close: () => void;
  } = $props();

  /** The length of a reason that is no outcome, in characters, as alerts.maxLine. */
  const longestReason = 200;

  // The dialog belongs to one incident.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`end.${i.id}`, { words: '' });
  let photo = $state<Blob>();

  const category = $derived(desk.county.category(i.category));
  const typed = $derived(draft.value.words.trim());
  const reasons = $derived(isClosed(i) ? [] : reasonsOf(i, category));
  const people = $derived(isClosed(i) ? 0 : sentHome(i));
  const evidence = $derived(evidenceToBring(i, Boolean(photo)));
  const hasTimers = $derived(i.check_ins?.some((c) => c.until));
  const isClaimed = (r: Reason): boolean => Boolean(i.claimed) && r.code === i.claimed;

  /** Why a station would refuse the reason now; empty if it would not. */
  function hindrance(r: Reason): string {
    if (r.kind !== 'resolved') return [...typed].length > longestReason ? say('desk.end.long', { n: longestReason }) : '';
    return evidence.length ? say('desk.end.evidence', { what: evidence.map((kind) => sayName('evidence', kind)).join(say('village.and')) }) : '';
  }

  function end(r: Reason): void {
    const attached = r.kind === 'resolved' ? photo : undefined;
    draft.sent(desk.decide(i, endingAction(i, category, r, typed, Boolean(attached)), attached));
    close();
  }

  function keydown(e: KeyboardEvent & { currentTarget: HTMLElement }): void {
    if (/^[1-9]$/.test(e.key) && !e.repeat && !e.ctrlKey && !e.altKey && !e.metaKey) e.currentTarget.querySelector<HTMLElement>(`[aria-keyshortcuts="${e.key}"]`)?.click();
  }
</script>

<Dialog title={say('desk.end.title', { what: titleWords(desk, i) })} {close}>
  <form onsubmit={(e) => e.preventDefault()}>
    <div class="said">
      <label>{say('desk.end.words')}<textarea rows="2" bind:value={draft.value.words} maxlength="1000"></textarea></label>
      {#if may(i, 'resolved')}<PhotoInput bind:photo small />{/if}
    </div>
    <TimersEnd {desk} incident={i} />
    {#if people}<p class="notice" role="note">{say(i.alarm.open ? 'desk.end.home' : 'desk.end.told', { n: people })}</p>{/if}
    <!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
    <div class="reasons" role="group" aria-labelledby="why" tabindex="-1" data-first={reasons.some(isClaimed) ? undefined : ''} onkeydown={keydown}>
      <p class="quiet" id="why">{say(isClosed(i) ? 'why.ended' : 'desk.end.why')}</p>
      {#each reasons as r, k (r.code ?? r.kind)}
        {const [missing] = $derived(r.kind === 'resolved' ? missingSteps(i, category, r.code) : [])}
        {const hotkey = $derived(k < 9 ? k + 1 : undefined)}
        {#if missing}
          {const next = $derived(nextPossibleStep(i, category, missing))}
          {const allowed = $derived(may(i, 'stepped') && isAllowedFor(next, desk.session.person?.roles))}
          <Choice label={r.label} {hotkey} first={isClaimed(r) && allowed} disabled={!allowed} validates={false} choose={() => step(next.id)}>
            {say('desk.first.step', { what: next.name[chosen.language] })}
            {allowed ? '' : roleWords(next.by ?? [])}
          </Choice>
        {:else}
          {const whyNot = $derived(hindrance(r))}
          <Choice label={r.label} {hotkey} first={isClaimed(r) && !whyNot} disabled={Boolean(whyNot)} choose={() => end(r)}>
            {#if whyNot}{whyNot}
            {:else if isClaimed(r)}{say('desk.end.claimed')}
            {:else if r.kind === 'stood_down' && hasTimers}{say('desk.end.goes_on.timers')}
            {:else if r.means}{say(r.means)}{/if}
          </Choice>
        {/if}
      {/each}
      {#if !isClosed(i) && may(i, 'merged')}
        <Choice label={say('desk.end.duplicate')} hotkey={reasons.length < 9 ? reasons.length + 1 : undefined} validates={false} choose={merge}>{say('desk.end.duplicate.means')}</Choice>
      {/if}
    </div>
  </form>
</Dialog>

<style>
  .said {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-end;
    gap: 8px;
  }
  label {
    flex: 1 1 60%;
  }
  .reasons {
    display: grid;
    gap: 6px;
    outline: none;
  }
</style>
