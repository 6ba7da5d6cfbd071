<script lang="ts">
  import type { StationHealth } from '../../../lib/api/api';
  import { isTrusted } from '../../../lib/session/stationdirectory';
  import { timeOf } from '../../../lib/time/times';
  import { chosen, say } from '../../../words/words.svelte';
  import { caveatOf, factsOf, hasBox, lacksPhrases, offersModemTest, type Tested } from '../health';
  import { settingFacts } from './settings';

  // One station: what to do about it, then what is known of it.
  interface Props {
    station: StationHealth;
    now: number;
    cutOff: boolean;
    /** Some station disputes the time. */
    disputed: boolean;
    nameOf: (id: string) => string;
    pair: (id: string) => void;
    /** Absent for somebody who may not look into boxes here. */
    lookInto: ((station: StationHealth) => void) | undefined;
    retire: ((station: StationHealth) => void) | undefined;
    configure: ((station: StationHealth) => void) | undefined;
    test: (station: StationHealth, device: Tested) => void;
  }
  const { station: s, now, cutOff, disputed, nameOf, pair, lookInto, retire, configure, test }: Props = $props();

  const condition = $derived(s.state === 'up' && s.troubles.length ? 'troubled' : s.state);
  const facts = $derived([...factsOf(s, now, nameOf, disputed), ...settingFacts(s)]);
  const caveat = $derived(caveatOf(s, now, cutOff));
</script>

<article aria-label={s.name} class={{ trouble: s.troubles.length }}>
  <header>
    <h2>{s.name}</h2>
    <span class="quiet">{s.township}</span>
    <span class="state {condition}">{say(`health.state.${condition}`)}</span>
    {#if !hasBox(s) && !isTrusted(s.kind)}<button type="button" onclick={() => pair(s.id)}>{say('pair.this')}</button>{/if}
    {#if lookInto && s.state === 'up' && !s.older}<button type="button" onclick={() => lookInto(s)}>{say('maintenance.look')}</button>{/if}
    {#if configure}<button type="button" onclick={() => configure(s)}>{say('settings.open')}</button>{/if}
    {#if offersModemTest(s)}<button type="button" onclick={() => test(s, 'modem')}>{say('modem.test')}</button>{/if}
    {#if lacksPhrases(s.troubles)}
      <button type="button" onclick={() => (location.hash = 'speaker.tab/line')}>{say('line.record')}</button>
    {:else if s.state === 'up' && s.report?.line}
      <button type="button" onclick={() => test(s, 'line')}>{say('line.test')}</button>
    {/if}
    {#if retire && (hasBox(s) || s.retired) && !isTrusted(s.kind)}<button type="button" onclick={() => retire(s)}>{say(s.retired ? 'retire.open.former' : 'retire.open')}</button>{/if}
  </header>
  {#each s.troubles as t, k (k)}<p class="todo"><span aria-hidden="true">▲</span> {t.text[chosen.language]}</p>{/each}
  {#if facts.length}
    <dl>
      {#each facts as [label, words] (label)}
        <div><dt class="quiet">{say(label)}</dt><dd class="figures">{words}</dd></div>
      {/each}
    </dl>
  {/if}
  {#if s.operator_texts}
    <p class="quiet caveat">{say('modem.texts')}</p>
    {#each s.operator_texts as t, k (k)}<blockquote><span class="quiet figures">{t.from} · {timeOf(t.at, now)}</span> {t.text}</blockquote>{/each}
  {/if}
  {#if caveat}<p class="quiet caveat">{caveat}</p>{/if}
</article>

<style>
  article {
    padding: 10px 14px;
    border-radius: 14px;
    background: var(--raised);
    overflow-wrap: anywhere;
  }
  .trouble {
    box-shadow: inset 4px 0 var(--g2);
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 10px;
  }
  h2 {
    margin: 0;
    font-size: 1.05em;
  }
  .state {
    margin-left: auto;
    color: var(--quiet);
  }
  .up {
    color: var(--fine);
  }
  .silent,
  .troubled {
    color: var(--g2);
    font-weight: 700;
  }
  .todo {
    margin: 6px 0;
    padding: 6px 10px;
    border-radius: 8px;
    background: var(--g2-soft);
  }
  .todo span {
    color: var(--g2);
  }
  dl {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(7.5em, 28%), 1fr));
    gap: 4px 10px;
    margin: 4px 0 0;
    font-size: 0.9em;
  }
  dd {
    margin: 0;
  }
  blockquote {
    margin: 4px 0 0;
    padding-left: 10px;
    border-left: 3px solid var(--line);
    font-size: 0.9em;
  }
  .caveat {
    margin: 4px 0 0;
    font-size: 0.9em;
  }
</style>
