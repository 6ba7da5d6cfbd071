<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Evidence, Referral } from '../../lib/api/api';
  import { clock } from '../../lib/time/clock.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { photoPlaceholder, type Item } from '../../lib/outbox/item';
  import { isComplete, lackingEvidence } from '../../lib/incident/outcomes';
  import { isUnsent, sentTo } from '../../lib/duty/ownactions';
  import { missingSteps } from '../../lib/incident/requiredsteps';
  import { unreadMessages } from '../../lib/talk/messages';
  import Departments from '../../parts/Departments.svelte';
  import LengthLimit from '../../parts/LengthLimit.svelte';
  import Photo from '../../parts/Photo.svelte';
  import PhotoInput from '../../parts/PhotoInput.svelte';
  import SentMark from '../../parts/SentMark.svelte';
  import StepBar from '../../parts/StepBar.svelte';
  import Written from '../../parts/Written.svelte';
  import { dueWords } from '../../words/outcomes';
  import { codeWords } from '../../words/phrases';
  import { chosen, say } from '../../words/words.svelte';
  import Closing from './Closing.svelte';
  import type { Task } from './task.svelte';

  // What was referred to the viewer's department: what it is asked to do, and one next step: accept, then answer with the result.
  const { task, own, children }: { task: Task; own: Referral; /** what the matter is about */ children?: Snippet } = $props();

  const id = $props.id();
  const { desk, incident: i, category } = $derived(task);

  /** Chosen for an answer without an outcome; no id looks like it. */
  const noOutcome = '*';

  // svelte-ignore state_referenced_locally
  const draft = new Draft(`replied.${i.id}`, { words: '', code: '', why: '' });
  const v = draft.value;
  let doing = $state<'' | 'answer' | 'return'>('');
  let photo = $state<Blob>();
  let sent = $state<Item>();

  /** Handing it to a department is no outcome of the department itself, which hands it back instead. */
  const codes = $derived((category?.codes ?? []).filter((c) => c.id !== 'handed_department'));
  /** An answer is still on this phone. */
  const waits = $derived(sentTo(desk, i.id, ['replied']).some((s) => isUnsent(s) && s.body.step === 'answered'));
  const answering = $derived(doing === 'answer' || (own.step === 'accepted' && !doing && !waits));
  const done = $derived(v.code === noOutcome ? '' : v.code);
  /** Whether this answer has all that the outcome requires: it carries words, and perhaps a photo. */
  const closesAs = (code: string): boolean => Boolean(code) && !missingSteps(i, category, code).length && lackingEvidence(i).every((k) => k === 'words' || (k === 'photo' && photo));

  async function reply(step: 'accepted' | 'answered' | 'returned'): Promise<void> {
    const words = (step === 'returned' ? v.why : v.words).trim();
    const evidence: Evidence[] = photo ? [{ kind: 'photo', sha256: photoPlaceholder }] : [];
    const item = desk.do(
      i.id,
      {
        kind: 'replied',
        department: own.department,
        step,
        ...(step === 'accepted' ? {} : { words }),
        ...(step === 'answered' ? { evidence: [{ kind: 'words' as const, words }, ...evidence], ...(done ? { done } : {}) } : {}),
      },
      step === 'answered' ? photo : undefined,
    );
    if (step !== 'accepted') draft.sent(item);
    doing = '';
    photo = undefined;
    sent = await item;
  }

  /** The form opens below the matter, which may fill the screen. */
  function reveal(form: HTMLElement): void {
    form.scrollIntoView({ block: 'nearest' });
  }
</script>

<section aria-label={say('refer.title')}>
  {@render children?.()}
  {#if own.reason}<p><span class="quiet">{say('refer.instructions')}</span> <Written text={own.reason} /></p>{/if}
  {#if own.due}<p class="notice">{dueWords(own, clock.now)}{#if own.by_rules}<br />{say('refer.by_rules')}{/if}</p>{/if}
  {#if i.photos?.length}
    <p class="photos" role="group" aria-label={say('refer.photos')}>{#each i.photos as h (h)}<Photo photos={desk.photos} hash={h} />{/each}</p>
  {/if}
  {#if own.step === 'answered'}
    {#if own.closes && own.done && isComplete(own.done, i, category)}<Closing {desk} unsent={false} />
    {:else}<p role="status"><strong>{say('refer.answered.checked')}</strong></p>{/if}
    <Departments list={[own]} {category} photos={desk.photos} />
  {/if}
  {#if answering}
    <form {id} {@attach reveal} onsubmit={(e) => (e.preventDefault(), void reply('answered'))}>
      {#if codes.length}
        <fieldset>
          <legend>{say('refer.result')}</legend>
          {#each codes as c (c.id)}<label class="choice outcome"><input type="radio" name="outcome" value={c.id} bind:group={v.code} required /> {c.name[chosen.language]}</label>{/each}
          <label class="choice outcome"><input type="radio" name="outcome" value={noOutcome} bind:group={v.code} required /> {say('refer.result.other')}</label>
        </fieldset>
        {#if own.closes}
          <p class="quiet" role="status">{!v.code ? say('refer.closes.hint') : closesAs(done) ? say('refer.closes', { outcome: codeWords(category, done) }) : say('refer.stays')}</p>
        {/if}
      {/if}
      <label>{say('refer.words')}<textarea rows="3" bind:value={v.words} required></textarea><LengthLimit text={v.words} most={1000} /></label>
      <PhotoInput bind:photo />
    </form>
  {:else if doing === 'return'}
    <form {id} {@attach reveal} onsubmit={(e) => (e.preventDefault(), void reply('returned'))}>
      <label>{say('refer.notours.why')}<textarea rows="2" bind:value={v.why} required></textarea><LengthLimit text={v.why} most={200} /></label>
    </form>
  {/if}
  {#if sent && sent.state !== 'taken'}<SentMark item={sent} />{/if}
</section>
<StepBar>
  {#if answering || doing}<button type="submit" form={id} class="act big">{say(answering ? 'refer.answer' : 'refer.notours')}</button>
  {:else if !own.step}<button type="button" class="act big" onclick={() => void reply('accepted')}>{say('refer.accept')}</button>
  {:else if !waits}<button type="button" class="big" onclick={() => (doing = 'answer')}>{say('refer.more')}</button>{/if}
  {#if doing}<button type="button" onclick={() => (doing = '')}>{say('app.back')}</button>
  {:else if own.step !== 'answered'}<button type="button" onclick={() => (doing = 'return')}>{say('refer.notours')}</button>{/if}
  {#if task.talks}<button type="button" onclick={() => task.showMessages()}>{say('sheet.messages')} {unreadMessages(desk, i) || ''}</button>{/if}
</StepBar>

<style>
  section {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: max-content;
    gap: 12px;
    min-height: 0;
    margin: 0 -10px 10px;
    padding: 4px 10px 10px;
    overflow-y: auto;
  }
  fieldset {
    display: grid;
    gap: 8px;
  }
  legend {
    margin-bottom: 6px;
    font-weight: 700;
  }
  .outcome {
    min-height: 56px;
    padding: 0 14px;
    border-radius: 14px;
    background: var(--chosen);
    font-size: 19px;
    font-weight: 600;
  }
  .photos {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
