<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import type { Item } from '../../lib/outbox/outbox.svelte';
  import { stepsFor, wayTo } from '../../lib/incident/outcomes';
  import SentMark from '../../parts/SentMark.svelte';
  import Written from '../../parts/Written.svelte';
  import { questionAsAnswered } from '../../words/former.svelte';
  import { lacksWords } from '../../words/outcomes';
  import { doneWords, spanWords, answerWords } from '../../words/phrases';
  import { chosen, say } from '../../words/words.svelte';
  import { agreed, settles, withUnsent } from './closing.svelte';
  import HazardForm from './HazardForm.svelte';
  import OutcomeForm from './OutcomeForm.svelte';
  import Settling from './Settling.svelte';
  import WorkForm from './WorkForm.svelte';

  // An assigned task: the request, what was done, and what is missing.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  let doing = $state<'' | 'step' | 'word' | 'found'>('');
  let sent = $state<Item>();
  /** The step that an outcome needs first. */
  let wanted = $state('');

  const category = $derived(desk.county.category(i.category));
  const steps = $derived(stepsFor(withUnsent(desk, i), category, desk.session.person?.roles));
  const closing = $derived(settles(desk, i));
  /** An outcome was reported, or the usual one has a big button of its own. */
  const second = $derived(Boolean(i.claimed ?? (i.offered && category?.codes?.some((c) => c.id === agreed))));
  /** The big button says itself which steps it records. */
  const along = $derived(i.offered && category?.codes?.some((c) => c.id === agreed) ? wayTo(agreed, i, category, desk.session.person?.roles).along : []);
  const lacks = $derived((i.lacks ?? []).filter((m) => !along.some((s) => m === `step: ${s.step}`)));
  const note = $derived(i.mine?.note ?? i.note);
  const appointment = $derived(i.appointment ?? i.mine?.appointment);

  function open(what: typeof doing): void {
    [doing, wanted] = [doing === what ? '' : what, ''];
  }
</script>

<section aria-label={say('patrol.work')}>
  {#if note}<p class="request"><Written text={note} /></p>{/if}
  {#each Object.entries(i.told ?? {}) as [q, a] (q)}
    {@const asked = questionAsAnswered(category, q, a, i)}
    <p><span class="quiet">{asked?.name[chosen.language] ?? say('name.unknown')}</span> <Written text={asked?.chooses ? desk.county.nameOf(a) : answerWords(asked, a)} /></p>
  {/each}
  {#if appointment}<p><strong>{say('book.appointed', { time: spanWords(appointment.at, appointment.until, clock.now) })}</strong> <Written text={appointment.words} /></p>{/if}
  {#if i.steps?.length}
    <ol>
      {#each i.steps as s (s.at + s.step)}
        {@const [what, result] = doneWords(category, s)}
        <li>
          {what}
          {#if s.result}· <strong>{result}</strong>{/if}
          {#if s.due}· {say('course.due')} {spanWords(s.due, undefined, clock.now)}{/if}
          {#if s.words}<span class="quiet"><Written text={s.words} /></span>{/if}
        </li>
      {/each}
    </ol>
  {/if}
  {#if lacks.length}<p class="quiet">{lacksWords(lacks, category)}</p>{/if}
  <div class="row" hidden={isClosed(i)}>
    {#if steps.length}<button type="button" class:act={!closing} aria-expanded={doing === 'step'} onclick={() => open('step')}>{say('patrol.did')}</button>{/if}
    <button type="button" class:act={closing && !second} aria-expanded={doing === 'word'} onclick={() => open('word')}>{say(closing ? 'village.done' : 'patrol.word')}</button>
    <button type="button" aria-expanded={doing === 'found'} onclick={() => open('found')}>{say('found.raise')}</button>
  </div>
  {#if doing === 'found'}
    <HazardForm
      {desk}
      incident={i}
      done={(item) => {
        doing = '';
        sent = item;
      }}
    />
  {:else if doing === 'word' && closing}
    <OutcomeForm {desk} incident={i} step={(id) => ([doing, wanted] = ['step', id])} done={() => (doing = '')} />
  {:else if doing}
    {#key doing}
      <WorkForm
        {desk}
        incident={i}
        stepping={doing === 'step'}
        {wanted}
        done={(item) => {
          doing = '';
          sent = item;
        }}
      />
    {/key}
  {/if}
  {#if sent}<SentMark item={sent} />{/if}
  {#if closing && i.mine?.assigned}<Settling {desk} incident={i} />{/if}
</section>

<style>
  section {
    display: grid;
    gap: 10px;
    padding: 14px;
    border-radius: 18px;
    background: var(--panel);
    box-shadow: var(--lift);
  }
  .request {
    white-space: pre-line;
    font-weight: 700;
  }
  ol {
    padding-left: 20px;
    list-style: decimal;
  }
  .row {
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: 1fr;
    gap: 8px;
  }
  .row[hidden] {
    display: none;
  }
  .row button {
    min-height: 56px;
    padding: 4px 6px;
  }
</style>
