<script lang="ts">
  import type { Candidate, Candidates, Shown } from '../../lib/api/api';
  import { withTick } from '../../lib/browser/ticks';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { say } from '../../words/words.svelte';
  import { askingWords, candidateWords, isBarred, isProposed, isReady } from './candidates.svelte';
  import { needWords } from './runcard';
  import HowFar from './HowFar.svelte';
  import { isMeant } from './commands';
  import { owesReason } from './settling';
  import { titleWords } from './titles';

  // Chooses whom to send, best candidates first as the station ranks them. Enter sends the ticked people, or else the best
  // one who is free and reachable: nobody else is sent without being picked.
  const {
    desk,
    incident: i,
    candidates,
    send,
    close,
  }: { desk: Desk; incident: Shown; candidates: Candidates | undefined; send: (p: Candidate[], words: string) => void; close: () => void } = $props();

  // The dialog belongs to one incident.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`assigned.${i.id}`, { words: '' });
  const form = draft.value;
  let search = $state('');
  let ticked = $state<string[]>([]);
  /** Keeps the order in which people first appeared, so that no row moves under the pointer. */
  let order = $state.raw<string[]>([]);

  const people = $derived(candidates?.people ?? []);
  $effect(() => {
    const added = people.filter((p) => !order.includes(p.person)).map((p) => p.person);
    if (added.length) order = [...order, ...added];
  });
  const found = $derived(
    order
      .map((id) => people.find((p) => p.person === id))
      .filter((p): p is Candidate => p !== undefined)
      .filter((p) => isMeant(search, p) || `${p.name} ${p.person} ${candidateWords(p, desk.county.skills, i)}`.toLowerCase().includes(search.trim().toLowerCase())),
  );
  const ready = $derived(found.filter(isReady));
  const others = $derived(found.filter((p) => !isReady(p)));
  /** By the station's latest ranking, as on the card, and not by the order of the rows. */
  const best = $derived(people.filter((p) => ready.includes(p) && (search.trim() || isProposed(p, i))).slice(0, 1));
  const going = $derived(ticked.length ? people.filter((p) => ticked.includes(p.person) && !isBarred(p)) : best);

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    if (!going.length) return;
    send(going, form.words.trim());
    draft.clear();
    close();
  }
</script>

<Dialog title={say('desk.send.title', { what: titleWords(desk, i) })} {close}>
  <form onsubmit={submit}>
    {#if candidates?.lacks.length}<p><strong>{say('desk.send.needs', { who: needWords(candidates.lacks, desk.county.skills) })}</strong></p>{/if}
    <input type="search" bind:value={search} data-first autocomplete="off" aria-label={say('dispatch.assign.search')} placeholder={say('dispatch.assign.search')} />
    <div class="list">
      {#each [ready, others] as group, k (k)}
        {#if k && group.length}<p class="quiet">{say('desk.send.others')}</p>{/if}
        {#each group as p (p.person)}
          <label class={['who', { away: p.why, next: going.includes(p) }]}>
            <input type="checkbox" bind:checked={() => ticked.includes(p.person), (on) => (ticked = withTick(people.map(({ person }) => person), ticked, p.person, on))} disabled={isBarred(p)} />
            <strong>{p.name}</strong>
            <span class="quiet about">{candidateWords(p, desk.county.skills, i)}</span>
            {#if p.fills}<span class="fills">{say('desk.send.fills')}</span>{/if}
            <HowFar candidate={p} />
          </label>
        {/each}
      {/each}
      {#if !candidates}<p class="quiet">{askingWords(desk)}</p>{:else if !found.length}<p class="quiet">{say('signin.none')}</p>{/if}
    </div>
    <label>{say(owesReason(i) ? 'redo.why' : 'dispatch.assign.words')}<input bind:value={form.words} required={owesReason(i)} maxlength="500" autocomplete="off" /></label>
    <button type="submit" class="act" disabled={!going.length}>
      {going.length ? say('desk.send.whom', { who: going.map((p) => p.name).join('、') }) : say(candidates ? 'desk.send.pick' : 'command.send')}
    </button>
  </form>
</Dialog>

<style>
  .list {
    max-height: calc(46vh / var(--zoom, 1));
    overflow-y: auto;
  }
  .who {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 10px;
    min-height: 48px;
    padding: 4px 12px;
    border-radius: 12px;
  }
  .next {
    background: var(--honey-soft);
  }
  .about {
    flex: 1;
    min-width: 0;
  }
  .fills {
    padding: 0 8px;
    border-radius: 999px;
    background: var(--honey);
    color: var(--on-honey);
    font-size: 14px;
    font-weight: 700;
  }
</style>
