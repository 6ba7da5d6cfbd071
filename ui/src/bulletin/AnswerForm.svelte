<script lang="ts">
  import { tick } from 'svelte';
  import type { Shown } from '../lib/api/api';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { Draft } from '../lib/outbox/draft.svelte';
  import LengthLimit from '../parts/LengthLimit.svelte';
  import { isMissing } from '../words/texts';
  import { chosen, say } from '../words/words.svelte';
  import PublicAnswer from './PublicAnswer.svelte';

  // The answer to a proposal. Nothing becomes public but the two texts in this form, and only after they were
  // shown as the village will read them.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  // The form belongs to one incident.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`proposal.answer.${i.id}`, { code: '', answer: '', words: null as string | null });
  const v = draft.value;
  let form = $state<HTMLFormElement>();
  let wording = $state<HTMLTextAreaElement>();
  let preview = $state<HTMLElement>();
  let checking = $state(false);

  const codes = $derived(desk.county.category(i.category)?.codes ?? []);
  const code = $derived(codes.length ? v.code : 'answered');
  const note = $derived(i.mine?.note ?? i.note ?? '');
  const words = $derived(v.words ?? (isMissing(note) ? '' : note));
  const secret = $derived(Boolean(i.proposal?.private));
  const others = $derived(i.proposal?.others ?? 0);

  async function check(): Promise<void> {
    if (!form?.reportValidity()) return;
    checking = true;
    await tick();
    preview?.focus();
  }

  async function amend(): Promise<void> {
    checking = false;
    await tick();
    wording?.focus();
  }

  /** The public wording is not sent, so it need not fit. */
  function answerPrivately(): void {
    const fields = form?.querySelectorAll<HTMLInputElement | HTMLTextAreaElement>('input, textarea') ?? [];
    if ([...fields].every((field) => field === wording || field.reportValidity())) send(false);
  }

  function send(release: boolean): void {
    checking = false;
    draft.sent(desk.do(i.id, { kind: 'published', code, answer: v.answer.trim(), ...(release ? { words: words.trim() } : {}) }));
  }
</script>

{#if checking}
  <section bind:this={preview} tabindex="-1" aria-label={say('proposal.preview')}>
    <p>{say('proposal.preview')}</p>
    <div class="page"><PublicAnswer {desk} words={words.trim()} {code} answer={v.answer.trim()} /></div>
    <p><strong>{say('proposal.check')}</strong></p>
    <button type="button" onclick={amend}>{say('proposal.check.amend')}</button>
    <!-- The second tap of a double tap is no answer to the question. -->
    <button type="button" class="act" onclick={(e) => e.detail < 2 && send(true)}>{say('proposal.check.release')}</button>
  </section>
{:else}
  <form bind:this={form} onsubmit={(e) => e.preventDefault()}>
    {#if codes.length}
      <fieldset>
        <legend>{say('proposal.code')}</legend>
        {#each codes as c (c.id)}
          <label class="choice"><input type="radio" name="outcome" value={c.id} bind:group={v.code} required /> {c.name[chosen.language]}</label>
        {/each}
      </fieldset>
    {/if}
    <label>{say('proposal.answer')} <textarea rows="3" bind:value={v.answer} required></textarea><LengthLimit text={v.answer} most={2000} /></label>
    {#if secret}
      <p class="quiet">{say('proposal.secret')}</p>
    {:else}
      <label>
        {say('proposal.wording')} <small class="quiet">{say('proposal.wording.why')}</small>
        <textarea bind:this={wording} rows="3" value={words} oninput={(e) => (v.words = e.currentTarget.value)}></textarea><LengthLimit text={words} most={2000} />
      </label>
      <button type="button" class="act" disabled={!words.trim()} onclick={check}>{say('proposal.release')}</button>
    {/if}
    <button type="button" class={{ act: secret }} onclick={answerPrivately}>{others ? say('proposal.privately.all', { n: others + 1 }) : say('proposal.privately')}</button>
  </form>
{/if}

<style>
  section,
  .page {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
  }
  .page {
    padding: 12px 16px;
    border-radius: 14px;
    background: var(--honey-soft);
  }
  fieldset {
    display: flex;
    flex-wrap: wrap;
    gap: 0 16px;
  }
  .choice {
    gap: 6px;
  }
  .act {
    min-height: 56px;
  }
</style>
