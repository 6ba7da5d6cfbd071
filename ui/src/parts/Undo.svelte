<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { isAhead, isUnsent, sentTo } from '../lib/duty/ownactions';
  import { askedAgain, slipsOf, type Slip } from '../lib/incident/undo';
  import { clock } from '../lib/time/clock.svelte';
  import { codeWords, ringWords } from '../words/phrases';
  import { roleName } from '../words/roles.svelte';
  import { say, sayName } from '../words/words.svelte';
  import UndoButton from './UndoButton.svelte';

  // What was just done, and the button that takes it back.
  const { desk, incident: i, slip: chosen, inRing }: {
    desk: Desk;
    incident: Shown;
    /** Without it, the latest. */
    slip?: Slip | undefined;
    /** How many people the ring of an alarm has, if that is known. */
    inRing?: number | undefined;
  } = $props();

  const slip = $derived(chosen ?? slipsOf(i, clock.now).pop());
  const sent = $derived(sentTo(desk, i.id, ['taken_back']).find((item) => item.body.event === slip?.event && item.state !== 'refused'));

  function done({ kind, about = '' }: Slip): string {
    switch (kind) {
      case 'referred':
        return say('undo.referred', { to: roleName(about) });
      case 'assigned':
        return say('undo.assigned', { who: desk.county.nameOf(about) });
      case 'feedback':
      case 'replied':
        return say('undo.outcome', { what: codeWords(desk.county.category(i.category), about) });
      case 'rated':
        return say('undo.rated', { verdict: sayName('rating', about) });
      case 'raised':
        return say('undo.raised');
      case 'stood_down':
        return say('undo.stood_down');
      default:
        return say('undo.ended');
    }
  }

  function rings(u: Slip): string {
    const [ring, n] = [ringWords(u.ring ?? 0), askedAgain(u, desk.county.incidents.values()).length];
    const who = say(inRing === undefined ? 'undo.ring' : 'undo.ring.people', { ring, n: inRing ?? 0 });
    return say(n ? 'undo.rings.asks' : 'undo.rings', { who, n });
  }
</script>

{#if i.undoing || (sent && isUnsent(sent))}
  <p class="undo" role="status">{say(i.undoing ? 'undo.waits' : 'undo.unsent')}</p>
{:else if slip && !(sent && isAhead(desk, sent))}
  <p class="undo">
    <span>{done(slip)}{#if slip.ring}<small>{rings(slip)}</small>{/if}</span>
    <UndoButton undo={() => void desk.do(i.id, { kind: 'taken_back', event: slip.event })} />
  </p>
{/if}

<style>
  .undo {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    margin: 0;
  }
  small {
    display: block;
  }
</style>
