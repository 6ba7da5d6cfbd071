<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { DeviceInfo, Grant, Member, MemberDetail, Unrung } from '../../../lib/api/api';
  import { withTick } from '../../../lib/browser/ticks';
  import { isTrusted } from '../../../lib/session/stationdirectory';
  import { chosen, say } from '../../../words/words.svelte';
  import Confirm from '../Confirm.svelte';
  import Devices from './Devices.svelte';
  import EndDialog, { type Ending } from './EndDialog.svelte';
  import Grants from './Grants.svelte';
  import InviteDialog from '../InviteDialog.svelte';
  import { isOutdated, type Draft, type Registry } from '../registry.svelte';
  import UnrungList from '../UnrungList.svelte';

  // Edits a person or adds one. Only changed fields are sent.
  const {
    registry,
    member,
    home,
    close,
    choose,
  }: { registry: Registry; member: Member | undefined; home: string; close: () => void; choose: (id: string) => void } = $props();

  const stored = (): Draft => ({
    home: member?.home ?? home,
    name: member?.name ?? '',
    phone: member?.phone ?? '',
    grants: member?.grants ?? (member ? member.roles.map((role) => ({ role })) : [{ role: 'volunteer' }]),
    skills: member?.skills ?? [],
    lifeline: member?.lifeline ?? '',
  });
  let was = $state.raw<Draft>(untrack(stored));
  /** The version of the person that the form was filled from. */
  let version = untrack(() => member?.version);
  const first = untrack(() => was);
  let name = $state(first.name);
  let phone = $state(first.phone);
  let at = $state(first.home);
  let grants = $state<Grant[]>(first.grants.map((g) => ({ ...g })));
  let skills = $state<string[]>([...first.skills]);
  let signedUp = $state(Boolean(first.lifeline));
  let address = $state(first.lifeline);
  let devices = $state.raw<DeviceInfo[]>([]);
  let work = $state.raw<MemberDetail['work']>();
  let login = $state('');
  let fixed = $state(false);
  let inviting = $state(false);
  let ending = $state<Ending>();
  /** Who loses a push address by the change that waits to be saved. */
  let losing = $state.raw<Unrung[]>();
  let heading = $state<HTMLElement>();

  const now = $derived<Draft>({ home: at, name: name.trim(), phone: phone.trim(), grants, skills, lifeline: signedUp ? address.trim() : '' });
  const changed = $derived.by(() => {
    const fields = (Object.keys(was) as (keyof Draft)[]).filter((k) => JSON.stringify(was[k]) !== JSON.stringify(now[k]));
    return Object.fromEntries(fields.map((k) => [k, now[k]])) as Partial<Draft>;
  });
  /** The stations that have a modem and know this person's number. */
  const takeCalls = $derived(registry.stations.filter((s) => s.modem && (isTrusted(s.kind) || s.id === at)));
  const dirty = $derived(Object.keys(changed).length > 0);

  // A form without unsaved changes follows the person. So does one whose own saved change has come back.
  $effect(() => {
    if (member?.version === version) return;
    untrack(() => {
      if (!dirty) refill();
      else if (JSON.stringify(stored()) === JSON.stringify(was)) version = member?.version;
    });
  });

  function refill(): void {
    was = stored();
    version = member?.version;
    ({ name, phone, home: at, lifeline: address } = was);
    signedUp = Boolean(address);
    grants = was.grants.map((g) => ({ ...g }));
    skills = [...was.skills];
  }

  function askToEnd(kind: 'whole' | 'remove'): void {
    ending = { kind };
    void loadDevices(); // with what he has to do now
  }

  onMount(() => {
    heading?.focus();
    void loadDevices();
  });

  async function loadDevices(): Promise<void> {
    if (!member) return;
    const one = await registry.one(member.id).catch(() => undefined);
    devices = one?.devices ?? [];
    login = one?.login ?? '';
    work = one?.work;
    fixed = one?.roles_fixed ?? false;
  }

  async function submit(e: SubmitEvent): Promise<void> {
    e.preventDefault();
    const { grants: next, home: to } = $state.snapshot(changed) as Partial<Draft>;
    const lost = member && (next ?? to) ? await registry.unrung(member.id, { ...(next && { grants: next }), ...(to && { home: to }) }) : [];
    if (lost?.length) losing = lost;
    else await save();
  }

  const scopeOf = (what: Ending) => (what.kind === 'device' ? { device: what.device } : what.kind === 'sign_out' ? { sign_out: true } : {});

  async function save(): Promise<void> {
    losing = undefined;
    if (member) {
      const next = $state.snapshot(now) as Draft;
      if (await registry.change(member.id, $state.snapshot(changed) as Partial<Draft>, version)) was = next;
      else if (registry.outcome.state === 'refused' && isOutdated(registry.outcome.error)) refill();
      return;
    }
    const id = await registry.add($state.snapshot(now) as Draft);
    if (id) choose(id);
  }

  async function end(): Promise<void> {
    const what = ending;
    ending = undefined;
    if (!member || !what) return;
    if (what.kind === 'remove') await registry.remove(member.id);
    else await registry.end(member.id, scopeOf(what));
    void loadDevices();
  }
</script>

<div class="top">
  <button type="button" class="plain back" onclick={close}>‹ {say('app.back')}</button>
  <h2 tabindex="-1" bind:this={heading}>{member ? member.name || say('name.person') : say('admin.new')}</h2>
  {#if member && !member.ended}<button type="button" class="act" onclick={() => (inviting = true)}>{say('admin.invite')}</button>{/if}
</div>
<form class="card" onsubmit={submit}>
  <div class="pair">
    <label>{say('person.name')}<input bind:value={name} required maxlength="60" autocomplete="off" /></label>
    <label>{say('person.phone')}<input bind:value={phone} type="tel" required={signedUp} maxlength="20" autocomplete="off" /></label>
  </div>
  <label>
    {say('person.home')}
    <select bind:value={at} required disabled={fixed}>
      {#if member && !registry.stations.some((s) => s.id === was.home)}<option value={was.home}>{registry.stationName(was.home)}</option>{/if}
      {#each registry.stations as s (s.id)}<option value={s.id}>{registry.stationName(s.id)}</option>{/each}
    </select>
  </label>
  <Grants bind:grants {fixed} areas={registry.areas} home={at} />
  <fieldset>
    <legend>{say('person.skills')}</legend>
    <div class="skills">
      {#each registry.skills as s (s.id)}
        <label class="choice"><input type="checkbox" bind:checked={() => skills.includes(s.id), (on) => (skills = withTick(registry.skills.map(({ id }) => id), skills, s.id, on))} />{s.name[chosen.language]}</label>
      {/each}
    </div>
  </fieldset>
  <div class="lifeline">
    <label class="choice"><input type="checkbox" bind:checked={signedUp} aria-describedby="lifeline" />{say('lifeline.title')}</label>
    <p id="lifeline" class="quiet">{say('lifeline.means')}</p>
    {#if signedUp}
      <label>{say('lifeline.address')}<input bind:value={address} required pattern=".*\S.*" maxlength="60" autocomplete="off" /></label>
      {#if !now.phone}<p class="notice" role="status">{say('lifeline.number')}</p>{/if}
      {#if takeCalls.length}<p>{say('lifeline.ring', { stations: takeCalls.map((s) => registry.stationName(s.id)).join(say('village.and')) })}</p>
      {:else}<p class="notice" role="status">{say('lifeline.nobody')}</p>{/if}
    {/if}
  </div>
  <button type="submit" class="act" disabled={!dirty && Boolean(member)}>{say(member ? 'admin.save' : 'admin.add.do')}</button>
</form>
{#if member}
  <Devices {devices} {login} stationName={(id) => registry.stationName(id)} end={(device, called) => (ending = { kind: 'device', device, name: called })} />
  <section class="card ends" aria-label={say('admin.end')}>
    <button type="button" onclick={() => (ending = { kind: 'sign_out' })}>{say('end.sign_out')}</button>
    {#if !member.ended}<button type="button" disabled={fixed} onclick={() => askToEnd('whole')}>{say('end.whole')}</button>{/if}
    <button type="button" disabled={fixed} onclick={() => askToEnd('remove')}>{say('end.remove')}</button>
  </section>
{/if}
{#if losing}<Confirm title={say('unrung.save')} agree={save} close={() => (losing = undefined)}><UnrungList people={losing} /></Confirm>{/if}
{#if inviting && member}<InviteDialog {registry} {member} {login} close={() => (inviting = false)} />{/if}
{#if ending && member}<EndDialog name={member.name} {ending} {work} unrung={registry.unrung(member.id, { end: scopeOf(ending) })} {end} close={() => (ending = undefined)} />{/if}

<style>
  .top {
    display: flex;
    align-items: center;
    gap: 12px;
    margin-bottom: 10px;
  }
  h2 {
    flex: 1;
    font-size: 1.3em;
  }
  h2:focus-visible {
    outline: none;
  }
  .back {
    display: none;
    padding-left: 0;
  }
  .card {
    display: grid;
    gap: 16px;
    margin-bottom: 16px;
    padding: 18px;
    border-radius: 16px;
    background: var(--raised);
    box-shadow: var(--lift);
  }
  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(220px, 100%), 1fr));
    gap: 12px;
  }
  .skills {
    display: flex;
    flex-wrap: wrap;
    gap: 0 22px;
  }
  .lifeline {
    display: grid;
    gap: 6px;
  }
  .ends {
    display: flex;
    flex-wrap: wrap;
    gap: 10px;
  }
  @media (max-width: 800px) {
    .back {
      display: block;
    }
  }
</style>
