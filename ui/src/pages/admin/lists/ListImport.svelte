<script lang="ts">
  import { type Snippet, untrack } from 'svelte';
  import type { ListChoices } from '../../../lib/api/api';
  import type { Client } from '../../../lib/api/client';
  import { say } from '../../../words/words.svelte';
  import ListOutcome from './ListOutcome.svelte';
  import ListQuestions from './ListQuestions.svelte';
  import ListReview from './ListReview.svelte';
  import { OpenList } from './openlist.svelte';
  import { openLists } from './openlists';

  // Imports a list of any kind: the file, the questions, the preview, and what happened.
  interface Props {
    client: Client;
    /** As in /v1/lists/{kind}. */
    kind: string;
    /** Called when an import has ended, even half way. The outcome shows only while this component does. */
    done: () => void;
    /** Further choices, such as the datum. The list is checked again when they change. */
    choices?: ListChoices;
    /** The columns for which the clerk may give one value for the whole list. */
    forAll?: string[];
    /** Stands above the file: what the list is for, downloads, and the controls of choices. */
    children?: Snippet;
  }
  const { client, kind, done, choices = {}, forAll = [], children }: Props = $props();

  const list = untrack(() => (openLists()[kind] ??= new OpenList(client, kind)));
  let over = $state(false);
  const finished = $derived(list.run?.state === 'finished');
  const extra = $derived(JSON.stringify(choices));

  $effect(() => {
    const now = JSON.parse(extra) as ListChoices;
    untrack(() => list.refresh(now));
  });

  /** A file that is dropped anywhere counts: otherwise the browser would leave the page for it. */
  function drag(e: DragEvent): void {
    if (e.defaultPrevented || !e.dataTransfer?.types.includes('Files')) return;
    e.preventDefault();
    over = e.type === 'dragover';
    if (e.type === 'drop') void list.choose([...e.dataTransfer.files]);
  }

  async function apply(): Promise<void> {
    const ended = done; // the clerk may be at another tab by then
    if (await list.apply()) ended();
  }
</script>

<svelte:window ondragover={drag} ondrop={drag} ondragleave={() => (over = false)} />

<div class="import">
  <fieldset class="card" disabled={list.applying}>
    {@render children?.()}
    {#if list.interrupted}<p class="notice" role="alert">{say('list.interrupted', { file: list.interrupted })}</p>{/if}
    <div class={['drop', { over }]}>
      <label class="file-button">
        {say(finished ? 'list.choose.next' : list.file ? 'list.choose.again' : 'list.choose')}
        <input
          type="file"
          accept=".xlsx,.xlsm,.xls,.xlsb,.et,.ods,.csv,.tsv,.txt"
          onchange={(e) => {
            void list.choose([...(e.currentTarget.files ?? [])]);
            e.currentTarget.value = ''; // or the same file, corrected, would be no change
          }}
        />
      </label>
      {#if list.file}<strong>{list.file.name}</strong>{:else}<span class="quiet">{say('list.drop')}</span>{/if}
      <span class="quiet" role="status">{list.checking && !list.preview?.rows.length ? say('list.checking') : ''}</span>
      {#if list.file && !list.run}
        <span class="more">
          <button type="button" class="plain" onclick={() => list.check()}>{say('list.check')}</button>
          <button type="button" class="plain" onclick={() => list.abandon()}>{say('list.abandon')}</button>
        </span>
      {/if}
      {#if list.checking}<progress aria-label={say('list.checking')}></progress>{/if}
    </div>
    {#if list.trouble}<p class="notice" role="alert">{list.trouble()}</p>{/if}
    {#if list.carriedFrom && !list.run}
      <p class="notice">{say('list.carried', { file: list.carriedFrom })} <button type="button" onclick={() => list.forgetAnswers()}>{say('list.carried.not')}</button></p>
    {/if}
    {#if list.preview && !list.run}<ListQuestions {list} preview={list.preview} {forAll} />{/if}
  </fieldset>
  {#if list.preview && list.run}
    <ListOutcome run={list.run} preview={list.preview} {kind} check={() => list.check()} />
  {:else if list.preview?.questions.some((q) => q.column === 'sheet' || q.column === 'phone')}
    <p class="notice" role="status">{say('list.undecided')}</p>
  {:else if list.preview?.rows.length}
    <ListReview {list} preview={list.preview} {kind} {apply} />
  {/if}
</div>

<style>
  .import,
  fieldset {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 16px;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  fieldset {
    padding: 20px;
  }
  .drop {
    position: relative;
    gap: 8px 16px;
    padding: 14px;
  }
  /* It takes no room, so that the questions below stay under the pointer. */
  progress {
    position: absolute;
    bottom: 1px;
    left: 14px;
    width: calc(100% - 28px);
    height: 12px;
    accent-color: var(--act);
  }
  .more {
    margin-left: auto;
  }
</style>
