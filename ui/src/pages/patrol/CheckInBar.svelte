<script lang="ts">
  import { untrack } from 'svelte';
  import { remindBefore, type Timer } from '../../lib/duty/checkin';
  import { clock } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import Bar from '../../parts/Bar.svelte';
  import { categoryWords } from '../../words/phrases';
  import { say } from '../../words/words.svelte';

  // The person's check-in timers, above every screen. The bar that is given show is always mounted and makes the sounds; a screen
  // that covers it has a silent copy.
  const { desk, opened, show }: { desk: Desk; opened?: string | undefined; show?: (who: Desk, id: string) => void } = $props();

  /** How often the reminder sounds, and how often absent incidents are asked for, in ms. */
  const [remindEvery, askEvery] = [20_000, 5_000];
  /** A timer must be lost for so many ms before that sounds: the two frames of a merge arrive one after the other. */
  const lostAfter = 2_000;
  /** A station's call should have arrived so many ms after the time is up. If it has not, the link may be gone unnoticed. */
  const calledWithin = 10_000;

  const own = $derived(desk.checkIns);
  const left = (t: Timer): number => (t.until ?? Infinity) - clock.now;
  const isDue = (t: Timer): boolean => t.state === 'called' || (t.state === 'running' && left(t) <= remindBefore);
  const isLost = (t: Timer): boolean => t.state === 'stopped' || t.state === 'unknown';
  const due = $derived(own.timers.some((t) => isDue(t) && !t.waiting));
  const lost = $derived(own.timers.some(isLost));

  $effect(() => {
    if (show) own.keep();
  });
  $effect(() => {
    if (!show || desk.feed.state !== 'up') return;
    const asking = setInterval(() => void own.askForAbsent(), askEvery);
    return () => clearInterval(asking);
  });
  $effect(() => {
    if (!show || !due) return;
    untrack(remind);
    const reminding = setInterval(remind, remindEvery);
    return () => clearInterval(reminding);
  });
  $effect(() => {
    if (!show || !lost) return;
    const telling = setTimeout(remind, lostAfter);
    return () => clearTimeout(telling);
  });

  /** This tone vibrates as well. */
  function remind(): void {
    desk.sound.play('assigned');
  }

  function title(t: Timer): string {
    if (t.state !== 'running') return say(`checkin.${t.state}`);
    const seconds = Math.ceil(left(t) / 1000);
    if (seconds > 0 && !clock.known) return say('checkin.title');
    return seconds > 0 ? say('checkin.left', { minutes: Math.floor(seconds / 60), seconds: seconds % 60 }) : say('checkin.over');
  }

  function note(t: Timer): string {
    if (t.state !== 'running' && t.state !== 'called') return say(`checkin.${t.state}.why`);
    if (t.waiting) return say(t.state === 'called' || left(t) <= 0 ? 'checkin.waiting.called' : 'checkin.waiting');
    if (t.provisional && desk.county.cutOff) return say('checkin.alone');
    if (t.state === 'called') return say('checkin.called.why');
    if (left(t) <= 0) return say(desk.feed.state !== 'up' ? 'checkin.over.offline' : left(t) < -calledWithin ? 'checkin.over.silent' : 'checkin.over.why');
    if (desk.feed.state !== 'up') return say('checkin.offline');
    if (t.provisional) return say('checkin.provisional');
    return isDue(t) ? say('checkin.soon') : '';
  }

  /** The task's name, where another screen is open. */
  function task(t: Timer): string {
    const i = desk.county.incidents.get(t.incident);
    return i && opened !== i.id ? categoryWords(desk.county.category(i.category), i.category) : '';
  }

  const renews = (t: Timer): boolean => t.state !== 'unsent' && (desk.county.incidents.get(t.incident)?.may?.includes('checked_in') ?? true);
</script>

{#each own.timers as t (t.incident)}
  {const warns = $derived(isDue(t) || t.waiting || t.state !== 'running' || (t.provisional && desk.county.cutOff))}
  <!-- The incident's own screen shows a timer that runs quietly. -->
  {#if warns || (show && opened !== t.incident)}
    <Bar kind={t.state === 'called' ? 'urgent' : warns ? 'stale' : 'plain'} rank={isDue(t) || isLost(t) ? 'checkin' : warns ? 'news' : 'note'} role="region" label={[say('checkin.title'), desk.session.person?.name, task(t)].join(' ').trim()}>
      <p><strong class="figures">{title(t)}</strong> {[t.state === 'running' && left(t) > 0 ? say('checkin.title') : '', task(t)].filter(Boolean).join(' · ')} <span role="status">{note(t)}</span></p>
      {#if t.state === 'unknown' && desk.county.incidents.has(t.incident)}
        <button type="button" onclick={() => own.checkIn(t.holder, 0)}>{say('checkin.end')}</button>
      {/if}
      {#if isLost(t) || t.state === 'ended_here'}
        <button type="button" onclick={() => own.forget(t)}>{say('app.ok')}</button>
      {:else}
        {#if renews(t)}
          <button type="button" onclick={() => own.checkIn(t.holder, t.minutes)}>{say('checkin.fine')} <span>{say('checkin.again', { n: Math.ceil(t.minutes) })}</span></button>
        {/if}
        <button type="button" onclick={() => own.checkIn(t.holder, 0)}>{say(t.state === 'called' ? 'checkin.fine' : 'checkin.end')}{#if t.state === 'called'} <span>{say('checkin.end')}</span>{/if}</button>
      {/if}
    </Bar>
  {/if}
{/each}

<style>
  p {
    flex-basis: 100%;
  }
  button {
    flex: 1 1 0;
    line-height: 1.2;
  }
  button span {
    display: block;
    font-weight: 400;
    white-space: nowrap;
  }
</style>
