<script lang="ts">
  import type { Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { may } from '../../lib/incident/decisions';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import CallLink from '../../parts/CallLink.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { partyWords } from '../../words/phrases';
  import { say, sayName } from '../../words/words.svelte';
  import { type FollowUp, followUpActions, unratedParties, verdictsFor } from './followup';
  import { allMergedInto } from './merged';
  import { titleWords } from './titles';

  // The follow-up call with each party's verdict. Without `calls`, it takes the verdicts that the call left open.
  const { desk, incident: i, calls, close }: { desk: Desk; incident: Shown; calls: boolean; close: () => void } = $props();

  // svelte-ignore state_referenced_locally
  const draft = new Draft<FollowUp>(`${calls ? 'call' : 'verdicts'}.${i.id}`, { call: '', words: '', verdicts: {}, rest: false });
  const form = draft.value;

  const merged = $derived(allMergedInto(i.id, [...desk.county.incidents.values()]));
  const parties = $derived(unratedParties(i, merged));
  const hasVerdict = $derived(!!i.ratings?.length || parties.some((party) => form.verdicts[party]?.satisfaction));
  const mayCount = $derived(calls ? hasVerdict : may(i, 'judged') || (hasVerdict && i.waiting === 'follow_up'));
  const actions = $derived(calls && !form.call ? [] : followUpActions(form, parties, mayCount, may(i, 'call_waived') ? i.to_call : parties));

  const hasNumber = $derived([i, ...merged].some((o) => parties.includes(o === i ? 'reporter' : `reporter:${o.id}`) && (o.caller?.number ?? o.caller?.elsewhere)));
  const results = $derived(
    (['reached', 'unreached', 'givenup', 'nonumber'] as const).filter((c) => c !== 'nonumber' || (!hasNumber && may(i, 'call_waived'))),
  );

  function note(party: string, said: FollowUp['verdicts'][string]): void {
    form.verdicts = { ...form.verdicts, [party]: { ...form.verdicts[party], ...said } };
  }

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    const [first] = actions.map((action) => desk.decide(i, action));
    if (first) draft.sent(first);
    close();
  }
</script>

<Dialog title={say(calls ? 'course.follow' : 'course.rate')} {close}>
  <form onsubmit={submit}>
    <p class="quiet">{titleWords(desk, i)}</p>
    {#if i.caller?.number}<span class="call"><CallLink number={i.caller.number} /></span>{/if}
    {#if i.source === 'input'}<p>{say('inputs.follow')}</p>{/if}
    {#each merged as o (o.id)}
      {#if o.caller?.number}<p>{partyWords(`reporter:${o.id}`)} {o.caller.name ?? ''} <span class="call"><CallLink number={o.caller.number} /></span></p>{/if}
    {/each}
    {#if calls}
      {#each results as c (c)}
        <label class="choice"><input type="radio" name="call" value={c} bind:group={form.call} /> {say(`course.${c}`)}</label>
      {/each}
    {/if}
    {#each !calls || form.call === 'reached' ? parties : [] as party, k (party)}
      {const said = $derived(form.verdicts[party])}
      <fieldset>
        <legend>{say('course.verdict', { party: partyWords(party) })}</legend>
        {#each [...verdictsFor(i, party), undefined] as satisfaction (satisfaction ?? '')}
          <label class="choice">
            <input type="radio" name="verdict{k}" checked={said?.satisfaction === satisfaction} onchange={() => note(party, { satisfaction })} />
            {satisfaction ? sayName('rating', satisfaction) : say('course.verdict.open')}
          </label>
        {/each}
        {#if said?.satisfaction}
          <label class="said">{say('course.verdict.words')} <input bind:value={() => said.words ?? '', (words) => note(party, { words })} maxlength="1000" /></label>
        {/if}
      </fieldset>
    {/each}
    {#if !calls && mayCount && may(i, 'call_waived') && parties.some((party) => i.to_call?.includes(party) && !form.verdicts[party]?.satisfaction)}
      <label class="choice"><input type="checkbox" bind:checked={form.rest} /> {say('desk.verdicts.rest')}</label>
    {/if}
    {#if calls && form.call !== 'nonumber'}<label>{say('course.words')} <textarea rows="2" bind:value={form.words} maxlength="1000"></textarea></label>{/if}
    {#if form.call !== 'givenup' && actions.some((a) => a.kind === 'judged')}<p role="status">{say('course.verdict.counts')}</p>{/if}
    <button type="submit" class="act" disabled={!actions.length}>{say('dispatch.confirm')}</button>
  </form>
</Dialog>

<style>
  .call {
    font-size: 18px;
  }
  fieldset {
    display: flex;
    flex-flow: row wrap;
    gap: 4px 14px;
  }
  .said {
    width: 100%;
  }
</style>
