<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { findsOf } from '../../lib/talk/endrequests';
  import Dialog from '../../parts/Dialog.svelte';
  import TimersEnd from '../../parts/TimersEnd.svelte';
  import { chosen, say } from '../../words/words.svelte';
  import { foundCodes } from './facts';
  import { titleWords } from './titles';

  // Ends a search: the person was found. Needs the outcome and how it is known.
  const { desk, incident: i, close }: { desk: Desk; incident: Shown; close: () => void } = $props();

  const codes = $derived(foundCodes(desk.county.category(i.category)));
  const ways = ['desk.found.reporter', 'desk.found.scene'] as const;
  // The dialog belongs to one incident and starts with who said it.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`found.${i.id}`, { code: codes[0]?.id ?? '', way: findsOf(i).some((q) => q.field) ? ways[1] : i.found_said ? ways[0] : '', words: '' } as { code: string; way: '' | (typeof ways)[number]; words: string });
  const form = draft.value;

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    const words = [form.way && say(form.way), form.words.trim()].filter(Boolean).join('；');
    draft.sent(desk.decide(i, { kind: 'resolved', code: form.code, words }));
    close();
  }
</script>

<Dialog title={say('desk.found.title', { what: titleWords(desk, i) })} {close}>
  <form onsubmit={submit}>
    <fieldset>
      <legend class="hidden">{say('dispatch.resolve.code')}</legend>
      {#each codes as c (c.id)}
        <label class="choice"><input type="radio" name="code" value={c.id} bind:group={form.code} required /> {c.name[chosen.language]}</label>
      {/each}
    </fieldset>
    <fieldset>
      <legend class="quiet">{say('desk.found.how')}</legend>
      {#each ways as w, k (w)}
        <label class="choice"><input type="radio" name="way" value={w} bind:group={form.way} required={!form.words.trim()} data-first={k ? undefined : ''} /> {say(w)}</label>
      {/each}
    </fieldset>
    <label>{say('dispatch.resolve.words')}<textarea rows="2" maxlength="900" bind:value={form.words}></textarea></label>
    <p class="quiet">{say('desk.found.what.happens')}</p>
    <TimersEnd {desk} incident={i} />
    <button type="submit" class="act">{say('desk.found.confirm')}</button>
  </form>
</Dialog>
