<script lang="ts">
  import { SvelteMap } from 'svelte/reactivity';
  import type { Shown } from '../../lib/api/api';
  import { factsOf } from '../../lib/api/earlier';
  import { withTick } from '../../lib/browser/ticks';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import type { Item } from '../../lib/outbox/item';
  import Dialog from '../../parts/Dialog.svelte';
  import SentMark from '../../parts/SentMark.svelte';
  import Written from '../../parts/Written.svelte';
  import { lineDetail } from '../../words/timeline';
  import { say, sayName } from '../../words/words.svelte';
  import { mostChecks, whyApart } from './checks';
  import { titleWords } from './titles';

  // Checks many resolved incidents at once. Each check is a decision of its own, and may be refused alone.
  const { desk, waiting, choose, close }: { desk: Desk; waiting: Shown[]; choose: (id: string) => void; close: () => void } = $props();

  // No row joins or moves while the dialog is open.
  // svelte-ignore state_referenced_locally
  const [apart, together] = [waiting.filter(whyApart), waiting.filter((i) => !whyApart(i))];
  const rows = $derived([...apart, ...together.slice(0, mostChecks)].flatMap((i) => desk.county.incidents.get(i.id) ?? []));

  const sent = new SvelteMap<string, Item>();
  let ticked = $state<string[]>([]);
  const free = $derived(rows.filter((i) => !whyApart(i) && !sent.has(i.id)));
  const picked = $derived(free.filter((i) => ticked.includes(i.id)));

  const isPassed = (x: Item): boolean => x.state === 'taken' && !!x.kept?.recorded && !x.kept.refused;
  const passed = $derived([...sent.values()].filter(isPassed).length);
  const refused = $derived([...sent.values()].filter((x) => x.state === 'refused').length);

  function pass(): void {
    for (const i of picked) void desk.decide(i, { kind: 'verified', passed: true }).then((item) => sent.set(i.id, item));
    ticked = [];
  }

  /** A station resolves with a code only: the words are in what the handler reported. */
  function outcomeOf(i: Shown): string {
    const lines = factsOf(i).filter((l) => l.verdict === 'accepted' || l.provisional);
    const end = lines.filter((l) => l.kind === 'resolved').pop();
    const said = end?.by ? end : (lines.filter((l) => l.body?.['done'] && l.body['done'] === end?.body?.['code']).pop() ?? end);
    if (!said) return '';
    return [lineDetail(said, desk.county.gridName, desk.county.category(i.category)), said.by && desk.county.nameOf(said.by)].filter(Boolean).join(' · ');
  }

  function open(id: string): void {
    choose(id);
    close();
  }
</script>

<Dialog title={say('checks.title')} {close} wide>
  <ul>
    {#each rows as i (i.id)}
      {const [why, item] = $derived([whyApart(i), sent.get(i.id)])}
      <li>
        <label class="choice">
          {#if !why && !item}<input type="checkbox" bind:checked={() => ticked.includes(i.id), (on) => (ticked = withTick(free.map(({ id }) => id), ticked, i.id, on))} />{/if}
          <span><strong>{titleWords(desk, i)}</strong>{#if !i.sealed && !i.silent}<br /><Written text={i.note} />{/if}</span>
        </label>
        <div>
          {#if !i.sealed && !i.silent}
            <p><Written text={outcomeOf(i)} /></p>
            {#each i.ratings ?? [] as v (v.party)}<p><strong>{sayName('rating', v.satisfaction)}</strong> <Written text={v.words} /></p>{/each}
          {/if}
          {#if item && isPassed(item)}<p class="passed">{say('course.passed')}</p>
          {:else if item}<SentMark {item} />
          {:else if why}<p class="notice">{say(why)}</p>{/if}
        </div>
        <button type="button" onclick={() => open(i.id)}>{say('checks.open')}</button>
      </li>
    {/each}
  </ul>
  {#if together.length > mostChecks}<p class="quiet">{say('checks.more', { most: mostChecks, n: together.length - mostChecks })}</p>{/if}
  <div class="foot">
    <p role="status">
      {#if passed}{say('checks.passed', { n: passed })}{/if}
      {#if refused}<strong>{say('checks.refused', { n: refused })}</strong>{/if}
      {#if sent.size > passed + refused}{say('checks.pending', { n: sent.size - passed - refused })}{/if}
    </p>
    {#if free.length}
      <button type="button" data-first onclick={() => (ticked = free.map((i) => i.id))}>{say('checks.all')}</button>
      <button type="button" class="act" disabled={!picked.length} onclick={pass}>{say('checks.pass', { n: picked.length })}</button>
    {/if}
  </div>
</Dialog>

<style>
  ul {
    max-height: 56vh;
    overflow-y: auto;
  }
  li,
  .foot {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
    padding: 8px 0;
    border-top: 1px solid var(--line);
  }
  label,
  li > div,
  .foot p {
    flex: 1 1 240px;
    overflow-wrap: anywhere;
  }
  .passed {
    color: var(--fine);
    font-weight: 700;
  }
</style>
