<script lang="ts">
  import type { Shown } from '../lib/api';
  import type { Desk } from '../lib/desk.svelte';
  import { Draft } from '../lib/draft.svelte';
  import { isMissing } from '../words/texts';
  import { chosen, say } from '../words/words.svelte';

  // The answer to a proposal. Nothing becomes public but the two texts in this form, and only by the button that says so.
  const { desk, incident: i }: { desk: Desk; incident: Shown } = $props();

  // The form belongs to one incident.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`proposal.answer.${i.id}`, { code: '', answer: '', words: null as string | null });
  const v = draft.value;
  let form: HTMLFormElement;

  const codes = $derived(desk.county.category(i.category)?.codes ?? []);
  const note = $derived(i.mine?.note ?? i.note ?? '');
  const words = $derived(v.words ?? (isMissing(note) ? '' : note));
  const secret = $derived(Boolean(i.proposal?.private));
  const others = $derived(i.proposal?.others ?? 0);

  function send(release: boolean): void {
    if (!form.reportValidity()) return;
    draft.sent(desk.do(i.id, { kind: 'published', code: codes.length ? v.code : 'answered', answer: v.answer.trim(), ...(release ? { words: words.trim() } : {}) }));
  }
</script>

<form bind:this={form} onsubmit={(e) => e.preventDefault()}>
  {#if codes.length}
    <fieldset>
      <legend>{say('proposal.code')}</legend>
      {#each codes as c (c.id)}
        <label class="choice"><input type="radio" name="outcome" value={c.id} bind:group={v.code} required /> {c.name[chosen.language]}</label>
      {/each}
    </fieldset>
  {/if}
  <label>{say('proposal.answer')} <textarea rows="3" maxlength="2000" bind:value={v.answer} required></textarea></label>
  {#if secret}
    <p class="quiet">{say('proposal.secret')}</p>
  {:else}
    <label>
      {say('proposal.wording')} <small class="quiet">{say('proposal.wording.why')}</small>
      <textarea rows="3" maxlength="2000" value={words} oninput={(e) => (v.words = e.currentTarget.value)}></textarea>
    </label>
    <button type="button" class="act" disabled={!words.trim()} onclick={() => send(true)}>{say('proposal.release')}</button>
  {/if}
  <button type="button" class:act={secret} onclick={() => send(false)}>{others ? say('proposal.privately.all', { n: others + 1 }) : say('proposal.privately')}</button>
</form>

<style>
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
