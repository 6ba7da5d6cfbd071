<script lang="ts" module>
  import type { Shown } from '../../lib/api/api';
  import { walksOf } from '../../lib/desk/covered.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { searches } from '../../lib/duty/walks.svelte';

  /** The data format from which on stations keep covered ground. */
  const formatCovered = 14;

  export const mayMarkGround = (desk: Desk, i: Shown): boolean =>
    searches(i, desk.session.person?.id ?? '') && (walksOf(desk).agreed(i.id) === true || desk.county.knows(formatCovered));
</script>

<script lang="ts">
  import { marksGround } from '../../lib/geo/stride';
  import StepBar from '../../parts/StepBar.svelte';
  import { say } from '../../words/words.svelte';

  // Asks a searcher whether to mark the ground that he walks, or lets him stop that.
  const { desk, incident: i, done }: { desk: Desk; incident: Shown; done: () => void } = $props();

  function answer(yes: boolean): void {
    walksOf(desk).answer(i.id, yes);
    if (yes) desk.own.follow();
    done();
  }
</script>

<StepBar>
  {#if walksOf(desk).agreed(i.id)}
    <p>{say(desk.own.at && marksGround(desk.own.fix) ? 'covered.on' : 'covered.vague')}</p>
    <button type="button" class="big" onclick={() => answer(false)}>{say('covered.stop')}</button>
  {:else}
    <p><strong>{say('covered.ask')}</strong></p>
    <p>{say('covered.means')}</p>
    <button type="button" onclick={() => answer(true)}>{say('covered.yes')}</button>
    <button type="button" onclick={() => answer(false)}>{say('covered.no')}</button>
  {/if}
</StepBar>
