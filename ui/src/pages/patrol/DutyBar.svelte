<script lang="ts">
  import { clock } from '../../lib/time/clock.svelte';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { hearsNoAlarm } from '../../lib/county/groups';
  import { flawTimes } from '../../lib/time/times';
  import PageButtons from '../../parts/PageButtons.svelte';
  import LinkMark from '../../parts/LinkMark.svelte';
  import { say } from '../../words/words.svelte';
  import { isOfDepartment } from '../../lib/county/delivery';
  import OwnPosition from './OwnPosition.svelte';
  import RestLine from './RestLine.svelte';
  import { sharedWords } from './sharing';

  const { desk, whose }: { desk: Desk; whose: () => void } = $props();

  /** A shorter interruption changes no words, in ms. */
  const offlineAfter = 5_000;

  const offline = $derived((clock.now, desk.feed.state !== 'idle' && desk.feed.downSince > 0 && Date.now() - desk.feed.downSince > offlineAfter));
  const means = $derived.by(() => {
    if (isOfDepartment(desk.session.person)) return say('refer.duty');
    if (!desk.own.duty) return say('phone.duty.off');
    if (offline) return say('phone.duty.offline');
    return say(desk.sound.unheard ? 'phone.duty.unheard' : 'phone.duty.on');
  });
</script>

<header>
  <div class="row">
    <h1 class="name">
      {#if desk.session.authenticated}
        <button type="button" class="plain" aria-haspopup="dialog" onclick={whose}>{desk.session.person?.name} ▾</button>
      {:else}{desk.session.person?.name}{/if}
    </h1>
    <span class="link"><LinkMark {desk} /></span>
    <PageButtons />
  </div>
  {#if hearsNoAlarm(desk.session.person, desk.county.categories)}
    <p class="means quiet">{say('group.duty')}</p>
  {:else}
    <div class="row">
      <button
        type="button"
        role="switch"
        aria-checked={desk.own.duty}
        class="duty"
        class:on={desk.own.duty}
        onclick={() => desk.setDuty(!desk.own.duty)}
      >
        <span class="knob" aria-hidden="true"></span>
        {say(desk.own.duty ? 'patrol.duty.on' : 'patrol.duty.off')}
      </button>
      <p class="means">{means}<br /><span class="quiet">{offline ? say('phone.shared.offline') : sharedWords(desk)}</span></p>
    </div>
    {#if !isOfDepartment(desk.session.person)}<RestLine {desk} />{/if}
    <OwnPosition own={desk.own} byHand />
  {/if}
  {#each desk.county.mySlots.slice(0, 2) as s (s.from + s.post)}
    <p class="small quiet">
      {say('roster.mine', { time: flawTimes(s.from, s.until), post: desk.county.stationName(s.post), duty: say(`duty.${s.duty}`) })}
    </p>
  {/each}
</header>

<style>
  header {
    flex: none;
    padding: 8px 16px;
  }
  .row {
    display: flex;
    align-items: center;
    gap: 12px;
  }
  .link {
    display: flex;
    flex: 1;
    min-width: 0;
    font-size: 14px;
  }
  @media (max-width: 400px) {
    .link :global(.at) {
      display: none;
    }
  }
  .means {
    flex: 1;
    min-width: 0;
    line-height: 1.3;
    font-size: 14px;
  }
  .small {
    font-size: 13px;
    line-height: 1.3;
  }
  .name {
    font-size: 19px;
    white-space: nowrap;
  }
  .name button {
    padding: 0 6px 0 0;
    font-weight: 700;
  }
  .duty {
    display: inline-flex;
    align-items: center;
    gap: 10px;
    flex: none;
    min-height: 52px;
    background: var(--panel);
    box-shadow: var(--lift);
    color: var(--quiet);
    font-weight: 700;
  }
  .knob {
    position: relative;
    width: 38px;
    height: 22px;
    border: 2px solid currentColor;
    border-radius: 11px;
  }
  .knob::after {
    content: '';
    position: absolute;
    top: 2px;
    left: 2px;
    width: 14px;
    height: 14px;
    border-radius: 50%;
    background: currentColor;
  }
  .on {
    background: var(--fine-soft);
    color: var(--fine);
  }
  .on .knob::after {
    left: 18px;
  }
</style>
