<script lang="ts">
  import type { Cost, Shown } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { pointOf } from '../../lib/geo/geo';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { dispatchRoles, policeRoles } from '../../lib/session/session.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { ringWords } from '../../words/phrases';
  import { chosen, say } from '../../words/words.svelte';
  import Choice from './Choice.svelte';
  import { againWords } from './costs';
  import { Forecaster } from './forecaster.svelte';
  import { callsByName, silentOf, toCallAgain } from './rung';
  import { titleWords } from './titles';

  // Calls people: a ring that has not been called, or once more those who have not answered. One touch sends it.
  const { desk, incident: i, costs, close }: { desk: Desk; incident: Shown; costs: Cost[]; close: () => void } = $props();

  /** Rings in metres for categories without their own: 1, 3 and 8 km and the whole county. */
  const county = 1e6;
  const usual = [1000, 3000, 8000, county];
  /** So many of those who are called again are named. */
  const mostNamed = 8;

  // The dialog belongs to one incident.
  // svelte-ignore state_referenced_locally
  const draft = new Draft(`wave.${i.id}`, { wide: false, skill: '', words: '' });
  const form = draft.value;

  const category = $derived(desk.county.category(i.category));
  /** It calls only the police, and the public may be called too. As alerts.Category.PoliceOnly. */
  const mayWiden = $derived(category?.police_only && !category.sealed && !i.sealed && !category.handles?.every((r) => [...policeRoles, ...dispatchRoles].includes(r)));
  /** An alarm that has ended, or never sounded, begins with the nearest. */
  const widest = $derived(i.alarm.open ? Math.max(0, ...i.waves.filter((w) => !w.around).map((w) => w.ring)) : 0);
  const wider = $derived((category?.rings ?? usual).filter((r) => r > widest));
  const silent = $derived(i.alarm.open ? toCallAgain(desk.county, i) : []);
  const names = $derived(silent.slice(0, mostNamed).map((id) => desk.county.nameOf(id)).join(say('village.and')) + (silent.length > mostNamed ? '…' : ''));
  const cost = $derived(againWords(costs, silentOf(desk.county, i).filter((p) => silent.includes(p.person)), i.grade));

  const point = $derived(pointOf(i.place));
  const query = $derived(point && !form.skill ? `category=${i.category}&lon=${point.lon}&lat=${point.lat}&wide=${form.wide}` : '');
  const forecast = new Forecaster(() => desk, () => query);

  function callRing(ring: number): void {
    const reason = form.words.trim();
    const wave = Math.max(1, ...i.waves.map((w) => w.number)) + 1;
    const continues = i.waves.length > 0 && !i.alarm.open;
    draft.sent(desk.do(i.id, { kind: 'wave', wave, ring, ...(continues ? { continues } : {}), ...(form.wide ? { wide: true } : {}), ...(form.skill ? { skills: [form.skill] } : {}), ...(reason ? { reason } : {}) }));
    close();
  }

  function callAgain(): void {
    const reason = form.words.trim();
    const [first] = callsByName(i, silent).map((wave) => desk.do(i.id, { ...wave, ...(reason ? { reason } : {}) }));
    if (first) draft.sent(first);
    close();
  }
</script>

<Dialog title={say('call.title', { what: titleWords(desk, i) })} {close}>
  <form onsubmit={(e) => e.preventDefault()}>
    <div class="options">
      {#if desk.county.skills.length}
        <label>
          {say('call.skill')}
          <select bind:value={form.skill}>
            <option value="">{say('call.skill.any')}</option>
            {#each desk.county.skills as s (s.id)}<option value={s.id}>{s.name[chosen.language]}</option>{/each}
          </select>
        </label>
      {/if}
      <label>{say('call.words')}<input bind:value={form.words} maxlength="200" autocomplete="off" /></label>
    </div>
    {#if mayWiden}<label class="choice"><input type="checkbox" bind:checked={form.wide} /> {say('call.wide')}</label>{/if}
    <div class="choices" role="group" aria-labelledby="whom">
      <p class="quiet" id="whom">{say('call.whom')}</p>
      {#each wider.length ? wider : [county] as ring, k (ring)}
        <Choice label={say('call.ring', { ring: ringWords(ring) })} first={k === 0} choose={() => callRing(ring)}>{forecast.ringWords(ring)}</Choice>
      {/each}
      {#if silent.length && !form.skill}<Choice label={say('call.silent', { n: silent.length })} choose={callAgain}>{names}{#each cost as words, k (k)}<br /><b>{words}</b>{/each}</Choice>{/if}
    </div>
    {#if query}<p class="quiet"><small>{widest ? say('call.counted') : ''} {forecast.basisWords}</small></p>{/if}
  </form>
</Dialog>

<style>
  .options {
    display: flex;
    gap: 12px;
  }
  .options label {
    flex: 1;
  }
  .choices {
    display: grid;
    gap: 6px;
  }
</style>
