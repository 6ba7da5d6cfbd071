<script lang="ts">
  import type { Snippet } from 'svelte';
  import Age from '../../parts/Age.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import DrillMark from '../../parts/DrillMark.svelte';
  import GradeMark from '../../parts/GradeMark.svelte';
  import HoldButton from '../../parts/HoldButton.svelte';
  import LinkBar from '../../parts/LinkBar.svelte';
  import LinkMark from '../../parts/LinkMark.svelte';
  import Menu from '../../parts/Menu.svelte';
  import MuteBar from '../../parts/MuteBar.svelte';
  import Notices from '../../parts/Notices.svelte';
  import PasswordField from '../../parts/PasswordField.svelte';
  import PersonChip from '../../parts/PersonChip.svelte';
  import QrCode from '../../parts/QrCode.svelte';
  import Recorded from '../../parts/Recorded.svelte';
  import Responders from '../../parts/Responders.svelte';
  import SentMark from '../../parts/SentMark.svelte';
  import Timeline from '../../parts/Timeline.svelte';
  import { say, type Key } from '../../words/words.svelte';
  import { county, cut, ending, items, lines, connected, muted, names, people, photos, refused, silent } from './samples';

  /** Colours by their meaning. */
  const colours: [string, Key][] = [
    ['g1', 'grade.1'],
    ['g2', 'grade.2'],
    ['g3', 'grade.3'],
    ['g4', 'grade.4'],
    ['fine', 'gallery.fine'],
    ['stale', 'gallery.stale'],
    ['honey', 'gallery.people'],
    ['act', 'gallery.act'],
    ['panic', 'kiosk.panic'],
  ];
  const grades = [1, 2, 3, 4] as const;
  let open = $state(false);
  let held = $state(0);
  let password = $state('');
</script>

{#snippet group(title: Key, parts: string, body: Snippet)}
  <h2>{say(title)} <code class="quiet">{parts}</code></h2>
  <div class="group">{@render body()}</div>
{/snippet}

{#snippet type()}
  <p class="display">{say('app.name')}</p>
  <p>{say('start.lead')}</p>
  <p class="quiet">{say('start.beside')}</p>
  <p><Age at={Date.now() - 95_000} /> <kbd>N</kbd> <a href="/gallery">{say('gallery.link')}</a></p>
{/snippet}
{@render group('gallery.type', 'base.css, Age', type)}

{#snippet colour()}
  <ul class="row">
    {#each colours as [name, means] (name)}<li><i style="background:var(--{name})"></i>{say(means)}</li>{/each}
  </ul>
{/snippet}
{@render group('gallery.colours', '--g1 … --panic', colour)}

{#snippet buttons()}
  <div class="row">
    <button type="button" class="act">{say('gallery.next')}</button>
    <button type="button">{say('gallery.other')}</button>
    <button type="button" class="plain">{say('gallery.quiet')}</button>
    <button type="button" disabled>{say('gallery.disabled')}</button>
    <Menu label={say('desk.more')}><button type="button">{say('app.ok')}</button></Menu>
    <button type="button" onclick={() => (open = true)}>{say('gallery.dialog')}</button>
  </div>
  <div class="hold"><HoldButton done={() => held++}>{#snippet children(holding)}{say(holding ? 'kiosk.panic.holding' : 'kiosk.panic.hold')} {held || ''}{/snippet}</HoldButton></div>
{/snippet}
{@render group('gallery.buttons', 'button.act, button, button.plain, Menu, Dialog, HoldButton', buttons)}

{#snippet persons()}
  <div class="row">
    <PersonChip name={names.ma}>{say('phone.comes.minutes', { n: 4 })}</PersonChip>
    <PersonChip name={names.chen} state="there">{say('phone.comes.there')}</PersonChip>
    <PersonChip name={names.lin} state="away">{say('link.down')}</PersonChip>
  </div>
  <Responders {people} wanted={2} />
{/snippet}
{@render group('gallery.persons', 'PersonChip, Responders', persons)}

{#snippet marks()}
  <p class="row">{#each grades as grade (grade)}<GradeMark {grade} word />{/each}<DrillMark /></p>
  <p class="row">{#each grades as grade (grade)}<span class="badge g{grade}">{say(`grade.${grade}`)}</span>{/each}</p>
  <p class="row"><Recorded /><Recorded lost /></p>
{/snippet}
{@render group('gallery.marks', 'GradeMark, DrillMark, .badge, Recorded', marks)}

{#snippet cards()}
  <div class="cards">
    <p class="card">{say('gallery.card')}</p>
    <button type="button" class="tile">{say('gallery.tile')}</button>
    <p class="notice">{say('gallery.notice')}</p>
    <p class="quiet">{say('dispatch.queue.empty')}</p>
  </div>
{/snippet}
{@render group('gallery.cards', '.card, button.tile, .notice, .quiet', cards)}

{#snippet bars()}
  <p class="row"><LinkMark desk={connected} /><LinkMark desk={cut} /></p>
  <LinkBar desk={cut} />
  <LinkBar desk={ending} />
  <MuteBar sound={silent} />
  <MuteBar sound={muted} />
  <Notices desk={refused} />
{/snippet}
{@render group('gallery.bars', 'LinkMark, LinkBar, MuteBar, Notices', bars)}

{#snippet fields()}
  <form onsubmit={(e) => e.preventDefault()}>
    <label>{say('kiosk.callback.number')}<input type="tel" placeholder="138 0000 0001" /></label>
    <PasswordField label={say('gallery.password')} bind:value={password} help={say('gallery.help')} />
    <p class="notice" role="alert">{say('gallery.wrong')}</p>
    <label class="choice"><input type="checkbox" checked /> {say('kiosk.silent')}</label>
  </form>
{/snippet}
{@render group('gallery.fields', 'label, input, PasswordField', fields)}

{#snippet receipts()}
  <ul>{#each items as item, n (n)}<li><SentMark {item} /></li>{/each}</ul>
{/snippet}
{@render group('gallery.receipts', 'SentMark', receipts)}

{#snippet timeline()}<Timeline {county} {lines} category={undefined} {photos} />{/snippet}
{@render group('gallery.timeline', 'Timeline', timeline)}

{#snippet code()}<div class="code"><QrCode text="https://station.example/enrol" label={say('gallery.code')} /></div>{/snippet}
{@render group('gallery.code', 'QrCode', code)}

{#if open}
  <Dialog title={say('gallery.dialog')} close={() => (open = false)}><p>{say('gallery.card')}</p></Dialog>
{/if}

<style>
  h2 {
    margin: 30px 0 10px;
    font-size: 1.1em;
  }
  code {
    margin-left: 6px;
    font-size: 0.75em;
    font-weight: 400;
  }
  .group {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px;
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 10px 16px;
  }
  .row li {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  i {
    width: 28px;
    height: 28px;
    border-radius: 8px;
  }
  .display {
    font-size: 1.7em;
    font-weight: 700;
  }
  .hold :global(.hold) {
    width: 220px;
    min-height: 72px;
  }
  .cards {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(180px, 1fr));
    gap: 14px;
    align-items: center;
  }
  .card {
    padding: 18px;
  }
  .code {
    width: 140px;
  }
</style>
