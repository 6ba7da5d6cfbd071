<script lang="ts">
  import { onMount } from 'svelte';
  import type { Candidate, Shown } from '../../lib/api/api';
  import { isClosed } from '../../lib/incident/closed';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { numberOf } from '../../lib/incident/number';
  import { say, type Key } from '../../words/words.svelte';
  import { may } from './buttons';
  import { askingWords, candidateWords, hindranceWords, isBarred, isProposed, isReady, CandidatePoller } from './candidates.svelte';
  import { commands, hasNamesake, isMeant, incidentsAt, read, type CommandID } from './commands';
  import HowFar from './HowFar.svelte';
  import { digitsOf } from './find';
  import { Search } from './search.svelte';
  import { inOrder } from './queue';
  import { titleWords } from './titles';

  // The command line for experienced dispatchers. Only Enter executes; a line that is not understood or not possible now
  // changes nothing and stays.
  const {
    desk,
    order,
    chosen,
    begin,
    run,
    merge,
    send,
    choose,
    close,
  }: {
    desk: Desk;
    /** The queue as shown on the screen. */
    order: string[];
    chosen: Shown | undefined;
    /** The initial text. */
    begin: string;
    /** Executes a command; false if it is not possible now. */
    run: (id: CommandID, words: string) => boolean;
    merge: (other: string) => void;
    send: (people: Candidate[], to: Shown) => void;
    choose: (id: string) => void;
    close: () => void;
  } = $props();

  const draft = new Draft('command', { line: '' });
  const form = draft.value;
  // svelte-ignore state_referenced_locally
  if (begin) form.line = begin;
  // A page keeps its desk.
  // svelte-ignore state_referenced_locally
  const poller = new CandidatePoller(desk);
  let field: HTMLInputElement;
  let picked = $state<string>(); // with the arrow keys or the pointer
  let trouble = $state('');

  const typed = $derived(read(form.line));
  const id = $derived(typed?.command.id);
  /** The digits that name an incident, and the incidents that they fit. */
  const at = $derived(id === 'merge' ? digitsOf(typed?.rest ?? '') : (typed?.at ?? ''));
  const fitting = $derived(incidentsAt(at, order, numberOf));
  const named = $derived(fitting.length === 1 ? fitting[0] : undefined);
  const incident = $derived(typed?.at ? desk.county.incidents.get(named ?? '') : chosen);
  const to = $derived(id === 'send' && incident && !isClosed(incident) && may(incident, 'assigned') ? incident : undefined);
  const toID = $derived(to?.id);
  $effect(() => (toID ? poller.follow(toID) : undefined));

  const unit = (person: string): string | undefined => desk.county.stationOf(desk.county.units.find((u) => u.person === person)?.post ?? '')?.name;
  const people = $derived(
    (toID && poller.for(toID)?.people.filter((p) => isMeant(typed?.rest ?? '', { ...p, unit: unit(p.person) }))) || [],
  );
  const sought = $derived(id === 'find' ? (typed?.rest ?? '') : '');
  const search = new Search(() => desk, () => sought);
  const incidents = $derived(sought ? [...desk.county.incidents.values()].filter((i) => search.finds(i)).sort(inOrder) : []);
  const rows = $derived([...people.map((p) => p.person), ...incidents.map((i) => i.id)]);
  const best = $derived(people.find((p) => isReady(p) && (typed?.rest || (to && isProposed(p, to)))));
  /** Whether the name or number that was typed fits more than one. */
  const ambiguous = $derived(id === 'find' ? incidents.length > 1 && !!digitsOf(typed?.rest ?? '') : !!typed?.rest && !!best && hasNamesake(best, people));
  /** What Enter selects. A person whose device is offline has to be picked first, and so has what is ambiguous. */
  const first = $derived(picked && rows.includes(picked) ? picked : ambiguous ? undefined : (best?.person ?? incidents[0]?.id));

  // Closed incidents are not in frames, and a receipt's number may belong to an incident that this page has never loaded.
  const finds = $derived(id === 'find');
  $effect(() => {
    if (finds) void desk.county.loadIncidents(desk.client).catch(() => undefined);
  });
  const whole = $derived(finds && !incidents.length && digitsOf(typed?.rest ?? '').length === 8 ? digitsOf(typed?.rest ?? '') : '');
  $effect(() => {
    if (whole) void desk.county.loadByNumber(desk.client, whole).catch(() => undefined);
  });

  onMount(() => {
    const before = document.activeElement as HTMLElement | null;
    field.focus();
    if (!begin) field.select();
    return () => before?.focus();
  });

  const whyNoIncident = (words: string): string => say(fitting.length > 1 ? 'command.which' : 'command.no.incident', { at: words, n: fitting.length });
  const whyNotFound = (): string => (ambiguous ? say('command.pick.one', { n: incidents.length }) : say(search.incomplete ? 'earlier.searching' : 'desk.queue.none'));

  /** Why nobody can be sent. */
  function whyNobody(): string {
    if (typed?.at && !incident) return whyNoIncident(typed.at);
    if (!incident) return say('command.choose');
    if (!to) return say('command.not.now', { what: say('command.send') });
    const one = people[0];
    if (!poller.for(to.id)) return askingWords(desk);
    if (!typed?.rest && one && isReady(one)) return say('desk.send.pick');
    if (!one) return say('command.no.person', { who: typed?.rest ?? '' });
    if (ambiguous && !first) return say('command.pick.namesake');
    return say(isBarred(one) ? 'command.barred' : 'command.pick', { who: one.name, why: hindranceWords(one, to) });
  }

  /** Executes the line; returns why it is not possible, or undefined. */
  function does(): string | undefined {
    if (!typed) return say('command.unclear', { typed: form.line.trim() });
    const { command, rest } = typed;
    const not = (ok: boolean): string | undefined => (ok ? undefined : say(chosen ? 'command.not.now' : 'command.choose', { what: say(command.word) }));
    if (command.id === 'send') {
      const who = people.find((p) => p.person === first);
      if (!who || !to || isBarred(who)) return whyNobody();
      send([who], to);
    } else if (command.id === 'find' && rest) {
      if (!first) return whyNotFound();
      choose(first);
    } else if (command.id === 'merge' && rest) {
      if (!named || named === chosen?.id) return whyNoIncident(rest);
      if (!chosen || !may(chosen, 'merged')) return not(false);
      merge(named);
    } else if (command.takes === 'nothing' && rest) {
      return say('command.alone', { what: say(command.word) });
    } else {
      return not(run(command.id, rest));
    }
    return undefined;
  }

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    trouble = does() ?? '';
    if (trouble) return;
    draft.clear();
    close();
  }

  function keydown(e: KeyboardEvent): void {
    e.stopPropagation();
    if (e.isComposing) return; // the key belongs to an input method
    if (e.key === 'Escape') return close();
    const by = { ArrowDown: 1, ArrowUp: -1 }[e.key];
    if (!by || !rows.length) return;
    e.preventDefault();
    picked = rows[Math.min(rows.length - 1, Math.max(0, rows.indexOf(first ?? '') + by))];
    document.getElementById(`option-${picked}`)?.scrollIntoView({ block: 'nearest' });
  }

  const hint = $derived.by((): string => {
    if (!typed) return '';
    if (id === 'send') return first && to ? say('command.enter.send', { who: people.find((p) => p.person === first)?.name ?? '', what: titleWords(desk, to) }) : whyNobody();
    if (id === 'find' && typed.rest) return first ? '' : whyNotFound();
    return say('command.enter', { what: say(typed.command.word) });
  });
  const examples: Partial<Record<CommandID, Key>> = { send: 'command.send.example', find: 'command.find.example', merge: 'command.merge.example' };
</script>

<form class="line" aria-label={say('command.line')} onsubmit={submit}>
  {#if !typed}
    <dl>
      {#each commands.filter((c) => c.takes) as c (c.id)}
        {const example = $derived(examples[c.id])}
        <div><dt><kbd>{c.key}</kbd></dt><dd>{say(c.word)}{#if example}<span class="quiet"> {say(example)}</span>{/if}</dd></div>
      {/each}
    </dl>
  {/if}
  {#if rows.length}
    <ul id="options" role="listbox" aria-label={say('command.options')}>
      {#each people as p (p.person)}
        <li id="option-{p.person}" role="option" aria-selected={first === p.person} aria-disabled={isBarred(p)} class={{ away: p.why }} onpointerdown={() => (picked = p.person)}>
          <strong>{p.name}</strong>
          <span class="quiet about">{candidateWords(p, desk.county.skills, to)}</span>
          <HowFar candidate={p} />
        </li>
      {/each}
      {#each incidents as i (i.id)}
        <li id="option-{i.id}" role="option" aria-selected={first === i.id} onpointerdown={() => (picked = i.id)}>{titleWords(desk, i)}</li>
      {/each}
    </ul>
  {/if}
  <p class={['said', { trouble }]} role="status">{trouble || hint}</p>
  <div class="typed">
    <span aria-hidden="true">:</span>
    <input
      bind:this={field}
      bind:value={form.line}
      maxlength="500"
      autocomplete="off"
      spellcheck="false"
      role="combobox"
      aria-label={say('command.line')}
      aria-autocomplete="list"
      aria-expanded={rows.length > 0}
      aria-controls="options"
      aria-activedescendant={first ? `option-${first}` : undefined}
      placeholder={say('command.send.example')}
      oninput={() => ([picked, trouble] = [undefined, ''])}
      onkeydown={keydown}
    />
    <button type="submit" class="act">Enter</button>
    <button type="button" class="plain" aria-label={say('app.close')} onclick={close}>✕</button>
  </div>
</form>

<style>
  .line {
    position: absolute;
    z-index: 1600;
    right: var(--side); /* keeps the incident's facts visible */
    bottom: 0;
    left: 0;
    gap: 6px;
    padding: 12px 20px;
    border-top: 3px solid var(--act);
    background: var(--raised);
    box-shadow: var(--lift);
  }
  dl {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(230px, 1fr));
    gap: 2px 20px;
  }
  dl div {
    display: flex;
    gap: 10px;
  }
  dd span {
    margin-left: 6px;
  }
  kbd {
    display: inline-block;
    min-width: 1.8em;
    text-align: center;
  }
  ul {
    max-height: calc(36vh / var(--zoom, 1));
    overflow-y: auto;
  }
  li {
    display: flex;
    align-items: center;
    gap: 2px 12px;
    min-height: 36px;
    padding: 2px 14px;
    border-radius: 12px;
    cursor: pointer;
  }
  li[aria-selected='true'] {
    background: var(--honey-soft);
  }
  .about {
    flex: 1;
    min-width: 0;
  }
  .away strong {
    font-weight: 500;
  }
  .said:empty {
    display: none;
  }
  .trouble {
    color: var(--g2);
    font-weight: 700;
  }
  .typed {
    display: flex;
    align-items: center;
    gap: 10px;
    font-size: 20px;
    font-weight: 700;
  }
  .typed button {
    font-size: 15px;
  }
  @media (max-width: 1100px) {
    .line {
      position: fixed;
      right: 0;
    }
  }
</style>
