<script lang="ts">
  import type { Action, Conclusion, Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { awaitsDesk } from '../../lib/incident/uptake';
  import Written from '../../parts/Written.svelte';
  import { say } from '../../words/words.svelte';
  import { zh } from '../../words/zh';
  import StepCard from './StepCard.svelte';
  import { may, type ActionButton } from './buttons';
  import { keyOf } from './commands';
  import { lacksPlace, saidWords, stepWords } from './conclusions';
  import { consequences } from './correction';

  // What an answer calls for: one touch makes the change, and another leaves things as they are.
  const { desk, incident: i, conclusion: c, act }: { desk: Desk; incident: Shown; conclusion: Conclusion; act: (does: ActionButton['does']) => void } = $props();

  const { county } = $derived(desk);
  const to = $derived(county.category(c.category ?? ''));
  const said = $derived(saidWords(c, county));
  const takes = $derived(awaitsDesk(i) && may(i, 'registered'));
  /** The change, and the decision that keeps what there is. */
  const [change, keep] = $derived.by((): [Action?, Action?] => {
    const graded: Action = { kind: 'graded', grade: i.grade };
    const placed: Action = { kind: 'corrected', place: i.place };
    if (c.category) return [{ kind: 'corrected', category: c.category }, graded];
    if (c.grade) return [{ kind: 'graded', grade: c.grade }, graded];
    if (c.place) return [{ kind: 'corrected', place: c.place }, placed];
    return lacksPlace(c) ? [undefined, placed] : [];
  });
  const onlyHeard = $derived(!keep && !c.ambulance);

  const decide = (action: Action | undefined): void => void (action && desk.decide(i, $state.snapshot(action) as Action));
</script>

<StepCard label={say('desk.next')} title={stepWords(c, county)} urgent={Boolean(c.category ?? c.grade ?? c.ambulance)}>
  {#if said}<p><Written text={said} /></p>{/if}
  {#if to}<p>{consequences(i, county.category(i.category), to).map((key) => say(key)).join(' ')}</p>{/if}
  {#if c.over}<p>{say('answer.over.more')}</p>{/if}
  {#snippet buttons()}
    {#if change}<button type="button" class="act" onclick={() => decide(change)}>{say('answer.confirm')}</button>
    {:else if keep}<button type="button" class="act" onclick={() => act('edit')}>{say('answer.set')}</button>
    {:else if c.ambulance}<button type="button" class="act" onclick={() => void desk.do(i.id, { kind: 'emergency_called', service: '120' })}>{say('kiosk.called.yes', { service: '120' })}</button>
    {:else if !takes}<button type="button" class="act" onclick={() => void desk.do(i.id, { kind: 'note', words: zh['answer.known'] })}>{say('app.ok')}</button>{/if}
    <!-- An alarm rings until it is taken, whatever else there is to do. -->
    {#if takes && (onlyHeard || i.alarm.open)}<button type="button" class={{ act: onlyHeard }} onclick={() => act('take')}>{say('dispatch.register')} <kbd>{keyOf('take')}</kbd></button>{/if}
    {#if keep}<button type="button" class="plain" onclick={() => decide(keep)}>{say(change ? 'answer.keep' : 'answer.keep.place')}</button>{/if}
  {/snippet}
</StepCard>
