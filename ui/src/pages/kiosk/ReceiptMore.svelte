<script lang="ts" module>
  import { isAppointment } from '../../lib/county/categories';
  import { say, type Key } from '../../words/words.svelte';
  import { questionsOf, type Errand } from './asking';
  import { stepOf, type Step } from './steps';
  import type { Reported } from './reported.svelte';

  /** What else the reporter may do now: each button's words, and the questions or the form that it opens. */
  export function errandsOf(r: Reported): [Key, (Step | Errand)[]][] {
    if (r.closed) return [];
    const books = isAppointment(r.category) && r.may('wished');
    const ends = !r.askedToEnd && r.may('cancel_requested');
    const writes = r.may('note') && !r.talks;
    /** Details help only while somebody is to come. */
    const needed = !r.askedToEnd && (r.ringing || !r.alarm);
    const gaveNumber = !r.talks && r.sent.some((b) => b.kind === 'caller_given');
    const asked: [boolean, Step][] = [
      [r.may('last_seen'), 'seen'],
      [r.may('way_given'), 'heading'],
      [r.may('way_given'), 'travel'],
      ...questionsOf(r).map((q): [boolean, Step] => [true, stepOf(q.id)]),
    ];
    const answers = asked.filter(([may]) => needed && may).map(([, step]) => step);
    if (gaveNumber && r.may('caller_given')) answers.push('phone');
    const all: [boolean, Key, (Step | Errand)[]][] = [
      [ends && r.ringing && Boolean(r.category?.search), 'kiosk.found', ['found']],
      [ends && r.ringing && !r.category?.search, 'kiosk.fine', ['fine']],
      [ends && !books, 'kiosk.false', ['mistake']],
      [needed && writes, 'receipt.photo', ['photo']],
      [needed && r.ringing && r.uncalled.length > 0 && r.may('emergency_called'), 'kiosk.called', ['called']],
      [writes, 'receipt.add', ['words']],
      [answers.length > 0, 'receipt.answers', answers],
      [r.may('caller_given') && !gaveNumber && !r.conversation?.may_ring, 'kiosk.callback.give', [r.talks ? 'ring' : 'phone']],
      [r.talks && Boolean(r.conversation?.messages?.some((m) => m.gave_address)), 'talk.address.correct', ['address']],
      [books, 'book.move', ['move']],
      [books, 'book.cancel', ['cancel']],
    ];
    return all.filter(([offered]) => offered).map(([, words, steps]) => [words, steps]);
  }
</script>

<script lang="ts">
  // Everything that is not the question of the moment. Not a dialog, which would cover whether the police have it.
  const { r, open, forget }: { r: Reported; open: (steps: (Step | Errand)[]) => void; forget: (() => void) | undefined } = $props();
</script>

<h3 id="question">{say('receipt.more')}</h3>
<div class="choices">
  {#each errandsOf(r) as [words, steps] (words)}<button type="button" onclick={() => open(steps)}>{say(words)}</button>{/each}
</div>
{#if forget}<button type="button" class="plain" onclick={forget}>{say('report.forget')}</button>{/if}
