<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { WarningNumbersRequest, WarningRow, WarningView } from '../../../lib/api/api';
  import { Draft } from '../../../lib/outbox/draft.svelte';
  import Dialog from '../../../parts/Dialog.svelte';
  import Trouble from '../../../parts/Trouble.svelte';
  import { reasonOf } from '../../../words/reason';
  import { minuteWords } from '../../../words/warning';
  import { say, sayName } from '../../../words/words.svelte';
  import Phone from './Phone.svelte';
  import { happened, personWords, readOut, type ByHand } from './roll';

  // One village of the roll: its people, what the desk can note by hand, and its three numbers.
  const { row: r, warning, note, count, close, children }: {
    row: WarningRow;
    warning: WarningView;
    note: (row: WarningRow, what: ByHand) => void;
    count: (numbers: WarningNumbersRequest) => Promise<void>;
    close: () => void;
    /** Its texts and calls. */
    children: Snippet;
  } = $props();

  const columns = ['to_move', 'moved', 'need_help'] as const;

  // A new reading must not overwrite what is being typed. Newer numbers from the village end a draft that was left.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`warning.${warning.id}.${r.village.id}.${r.numbers?.at ?? ''}`, { to_move: r.numbers?.to_move, moved: r.numbers?.moved, need_help: r.numbers?.need_help });
  const typed = $state(draft.value);
  let busy = $state(false);
  let trouble = $state('');

  const isOpen = $derived(warning.state === 'open');
  const people = $derived([...(r.people ?? []), ...(r.ring && !r.people?.some((p) => p.name === r.ring?.name) ? [r.ring] : [])]);
  const byHand = $derived<ByHand[]>(r.lacks_words ? ['rang'] : r.sent_to_door ? ['rang', 'found'] : ['rang', 'send']);

  async function submit(e: SubmitEvent): Promise<void> {
    e.preventDefault();
    [busy, trouble] = [true, ''];
    try {
      await count({ village: r.village.id, to_move: typed.to_move ?? 0, moved: typed.moved ?? 0, need_help: typed.need_help ?? 0 });
      draft.clear();
      close();
    } catch (failure) {
      trouble = reasonOf(failure);
    }
    busy = false;
  }
</script>

<Dialog title={[r.village.township, r.village.name].filter(Boolean).join(' ')} {close}>
  <p><strong>{happened(r)}</strong> {#if r.loudspeaker}<span class="quiet">{say('roll.loudspeaker')}</span>{/if}</p>
  {#if r.lacks_words}<p class="notice"><strong>{say('roll.legend.lacking')}</strong> {isOpen ? readOut(warning.terms) : ''}</p>{/if}
  {#if r.box === 'cut_off'}<p class="notice">{say('roll.cut_off.means')}</p>{/if}
  {@render children()}
  <ul aria-label={say('roll.people')}>
    {#each people as p, k (k)}
      <li>
        <span>{sayName('role', p.role)} <strong>{p.name}</strong><br /><Phone number={p.phone} /></span>
        <span>{personWords(p)}<br /><small class="quiet">{p.tries && p.last_at ? say('roll.tries', { n: p.tries, time: minuteWords(p.last_at) }) : ''}</small></span>
      </li>
    {/each}
  </ul>
  {#if isOpen && (r.state !== 'answered' || r.lacks_words)}
    <div class="beside">{#each byHand as what (what)}<button type="button" onclick={() => note(r, what)}>{say(`roll.hand.${what}`)}</button>{/each}</div>
  {/if}
  {#if r.numbers}
    <p class="quiet">{say('roll.numbers.by', { to_move: r.numbers.to_move, moved: r.numbers.moved, need_help: r.numbers.need_help, name: r.numbers.by ?? '', time: minuteWords(r.numbers.at) })}</p>
  {/if}
  {#if warning.terms.move}
    <form onsubmit={submit}>
      <div class="beside">
        {#each columns as c (c)}<label>{say(`roll.numbers.${c}`)}<input type="number" min="0" max={c === 'to_move' ? undefined : typed.to_move} required bind:value={typed[c]} /></label>{/each}
      </div>
      <Trouble said={trouble} />
      {#if isOpen && !r.answer}<p class="quiet">{say('roll.numbers.answers')}</p>{/if}
      <button disabled={busy}>{say('roll.numbers.save')}</button>
    </form>
  {/if}
</Dialog>

<style>
  .notice {
    margin-top: 8px;
  }
  ul {
    margin: 10px 0;
  }
  li,
  .beside {
    display: flex;
    gap: 10px;
    padding: 6px 0;
  }
  li {
    border-top: 1px solid var(--line);
  }
  li > span,
  .beside > * {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
</style>
