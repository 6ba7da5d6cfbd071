<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { WarningReply, WarningReplyStep, WarningRoll, WarningRow, WarningStep, WarningView } from '../../../lib/api/api';
  import { keepFile } from '../../../lib/browser/file';
  import type { Desk } from '../../../lib/desk/desk.svelte';
  import type { Warnings } from '../../../lib/desk/warnings.svelte';
  import { clock } from '../../../lib/time/clock.svelte';
  import { poll } from '../../../lib/time/poll';
  import { dayOf, hourOf } from '../../../lib/time/times';
  import Trouble from '../../../parts/Trouble.svelte';
  import Voice from '../../../parts/Voice.svelte';
  import { reasonOf } from '../../../words/reason';
  import { warningTitle } from '../../../words/warning';
  import { say } from '../../../words/words.svelte';
  import AskOnce from './AskOnce.svelte';
  import { searchOf } from './draft';
  import Replies from './Replies.svelte';
  import { isSilent, listsOf, marksOf, readOut, repliesOf, type ByHand } from './roll';
  import RollAnswered from './RollAnswered.svelte';
  import RollHead from './RollHead.svelte';
  import RollLegend from './RollLegend.svelte';
  import RollReplies from './RollReplies.svelte';
  import RollUnanswered from './RollUnanswered.svelte';
  import { notGreen, tallyWords, waitingWords } from './tally';
  import VillageDialog from './VillageDialog.svelte';
  import VillagesMap from './VillagesMap.svelte';
  import WarningForm from './WarningForm.svelte';

  // The roll of one warning, in the place of queue, map and incident.
  const { desk, warnings, listed, bars, choose }: { desk: Desk; warnings: Warnings; listed: WarningView; bars: Snippet; choose: (incident: string) => void } = $props();

  /** Answers and numbers send no frame, so the roll is read again after so many ms. */
  const [readEvery, readEveryOver] = [3_000, 30_000];

  let roll = $state.raw<WarningRoll>();
  let readAt = 0;
  let readings = 0;
  let stale = $state('');
  let trouble = $state('');
  let calledAgain = $state('');
  let busy = $state(false);
  let openedID = $state('');
  let typed = $state('');
  let dialog = $state<'change' | 'end'>();
  /** As it was when its button was pressed: the rows move with every reading. */
  let noting = $state.raw<{ row: WarningRow; what: ByHand; of: WarningView }>();

  // The desk makes a new roll for another warning. A request may outlive the roll, and with it the prop.
  // svelte-ignore state_referenced_locally
  const path = `/v1/warnings/${listed.id}`;
  const listedVersion = $derived(`${listed.version} ${listed.unread}`);
  const warning = $derived(roll?.warning ?? listed);
  const isOpen = $derived(warning.state === 'open');
  const rows = $derived(roll?.rows ?? []);
  const found = $derived(typed.trim() ? new Set(searchOf(rows.map((r) => r.village))(typed)) : undefined);
  const lists = $derived(listsOf(rows.filter((r) => found?.has(r.village) ?? true)));
  const marks = $derived(marksOf(rows));
  const replies = $derived(repliesOf(rows));
  const opened = $derived(rows.find((r) => r.village.id === openedID));

  async function read(): Promise<void> {
    const turn = ++readings;
    try {
      const got = await desk.client.get<WarningRoll>(`${path}/roll`);
      if (turn === readings) [roll, stale, readAt] = [got, '', clock.now];
    } catch (e) {
      if (turn === readings) stale = roll ? say('roll.stale', { time: hourOf(readAt, true), why: reasonOf(e) }) : reasonOf(e);
    }
  }

  $effect(() => {
    void listedVersion;
    return poll(read, () => (isOpen ? readEvery : readEveryOver));
  });

  /** A refusal may mean that the warning has changed, so the roll is read again in any case. */
  async function post(to: string, body: unknown, done?: (answer: unknown) => void): Promise<void> {
    try {
      const answer = await desk.client.post(`${path}/${to}`, body);
      done?.(answer);
    } finally {
      void warnings.load();
      await read();
    }
  }

  const step = (which: WarningStep['step']): Promise<void> => post('steps', { version: warning.version, step: which });

  async function attempt(work: () => Promise<void>): Promise<void> {
    [busy, trouble] = [true, ''];
    await work().catch((e: unknown) => (trouble = reasonOf(e)));
    busy = false;
  }

  async function callAgain(): Promise<void> {
    await step('call_again');
    calledAgain = say('roll.called_again', { time: hourOf(clock.now) });
  }

  function take(reply: WarningReply, step: WarningReplyStep['step']): void {
    const show = (taken: unknown): void => choose((taken as WarningReply).incident ?? '');
    openedID = '';
    void attempt(() => post('replies', { reply: reply.id, step }, step === 'raise' ? show : undefined));
  }

  async function save(): Promise<void> {
    const name = say('roll.file', { title: warningTitle(warning.terms), day: dayOf(warning.issued_at) });
    keepFile(await desk.client.workbook(`${path}/roll.xlsx`), `${warning.terms.drill ? `${say('app.drill')}-` : ''}${name}.xlsx`);
  }

  const open = (id: string): void => void (openedID = id);

  function note(row: WarningRow, what: ByHand): void {
    [openedID, noting] = ['', { row, what, of: warning }];
  }

  function changed(): void {
    dialog = undefined;
    void read();
  }
</script>

<main aria-label={say('roll.title')} aria-busy={!roll && !stale}>
  <div class="left">
    <RollHead {warning} changes={roll?.changes} ready={roll !== undefined} change={() => (dialog = 'change')} end={() => (dialog = 'end')} />
    {#if warning.held}
      <p class="notice" role="alert">
        <strong>{say('held.tag')}</strong> {say('held.why')}
        {#if warning.may_change}<button type="button" disabled={busy} onclick={() => attempt(callAgain)}>{say('held.go')}</button>{/if}
      </p>
    {/if}
    {@render bars()}
    {#if isOpen && warning.voice}<p class="quiet" style:padding="6px 20px">{say('roll.voice.in_force')} <Voice photos={desk.photos} hash={warning.voice.sha256} /></p>
    {:else if warning.may_change && !warnings.plain && (warning.terms.level === 'red' || warning.terms.calls)}<p class="quiet" style:padding="6px 20px">{say('roll.voice.none')}</p>{/if}
    <div class="map"><VillagesMap county={desk.county} {marks} choose={open} /></div>
    <RollLegend unplaced={rows.length - marks.length} />
  </div>
  <div class="right">
    <div class="count">
      <h2 class={{ lacks: rows.some(isSilent) }} aria-live="polite">{tallyWords(warning, '\n')}</h2>
      <p class="quiet">{notGreen(warning) ? say('roll.answered', { n: (warning.tally?.villages ?? 0) - notGreen(warning) }) : ''} <span role="status">{calledAgain}</span></p>
      <button type="button" class="plain" disabled={busy} onclick={() => attempt(save)}>{say('roll.save')}</button>
      {#if isOpen && (warning.may_change ?? !warnings.plain) && notGreen(warning)}<button type="button" disabled={busy} onclick={() => attempt(callAgain)}>{say('roll.call_again')}</button>{/if}
    </div>
    {#if replies.length}<RollReplies {replies} unread={warning.unread ?? 0} {take} />{/if}
    <input type="search" aria-label={say('roll.form.search')} placeholder={say('roll.form.search')} bind:value={typed} />
    <Trouble said={trouble || stale} />
    {#if found?.size === 0}<p class="quiet" role="status">{say('roll.none_found')}</p>{/if}
    {#if lists.silent.length + lists.calling.length}<RollUnanswered silent={lists.silent} calling={lists.calling} {open} note={isOpen ? note : undefined} />{/if}
    {#if roll}<RollAnswered help={lists.help} rest={lists.rest} total={roll.total} villages={rows.length} move={warning.terms.move ?? false} searched={found !== undefined} {open} />{/if}
  </div>
</main>

{#if opened}
  <VillageDialog row={opened} {warning} {note} count={(numbers) => post('numbers', numbers)} close={() => (openedID = '')}>
    {#if opened.replies}<Replies replies={repliesOf([opened])} label={say('roll.replies')} {take} />{/if}
  </VillageDialog>
{:else if noting}
  {const { row, what, of } = $derived(noting)}
  <AskOnce
    title={say(`roll.ask.${what}`, { village: [row.village.township, row.village.name].filter(Boolean).join(' ') })}
    means={what === 'send' ? say('roll.ask.send.means') : `${readOut(of.terms)} ${say('roll.ask.answer.means')}`}
    yes={say('roll.ask.yes')}
    agree={() => post('answers', { version: of.version, village: row.village.id, answer: what === 'send' ? 'sent_to_door' : 'reached' })}
    close={() => (noting = undefined)}
  />
{:else if dialog === 'end'}
  <AskOnce
    title={say('roll.end.ask', { title: warningTitle(warning.terms) })}
    means={[tallyWords(warning), ...waitingWords(warning)].join(say('roll.comma')) + say('roll.end.means')}
    yes={say('roll.end.yes')}
    agree={() => step('end')}
    close={() => (dialog = undefined)}
  />
{:else if dialog === 'change'}
  <WarningForm {desk} {warnings} of={warning} warned={rows.map((r) => r.village.id)} sent={changed} close={() => (dialog = undefined)} />
{/if}

<style>
  main {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) max(700px, 48%);
  }
  .left,
  .right {
    display: flex;
    flex-direction: column;
    min-height: 0;
  }
  .right {
    padding: 0 10px;
    border-left: 1px solid var(--line);
  }
  .map {
    flex: 1;
    min-height: 0;
    display: grid;
    overflow: hidden;
    font-size: 14px;
  }
  .count {
    flex: none;
    display: flex;
    align-items: center;
    gap: 0 10px;
    padding: 8px 0 8px 12px;
  }
  input {
    flex: none;
    margin-bottom: 4px;
  }
  .count button {
    flex: none;
  }
  h2 {
    font-size: 24px;
    line-height: 1.2;
    white-space: pre-line;
  }
  h2:lang(en) {
    font-size: 19px;
  }
  .lacks {
    color: var(--g1);
  }
  .count p {
    flex: 1;
    min-width: 7em;
    font-size: 14px;
    line-height: 1.25;
  }
  .count span {
    display: block;
  }
  @media (max-width: 1100px) {
    main {
      display: flex;
      flex-direction: column;
    }
    .left {
      display: contents;
    }
    .map {
      flex: none;
      order: 1;
      height: 45vh;
    }
    .count {
      flex-wrap: wrap;
    }
  }
</style>
