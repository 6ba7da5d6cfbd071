<script lang="ts">
  import { onMount } from 'svelte';
  import type { SettingsForm, StationHealth, StationSettings } from '../../../lib/api/api';
  import { type Client, Problem } from '../../../lib/api/client';
  import { isTrusted } from '../../../lib/session/stationdirectory';
  import Dialog from '../../../parts/Dialog.svelte';
  import { reasonOf } from '../../../words/reason';
  import { say } from '../../../words/words.svelte';
  import { reveal } from '../reveal';
  import { budgets, readSettings, saveSettings, type Setting } from './settings';

  // What the county decides for one place. A setting in the station's own file is locked.
  const { client, station, close }: { client: Client; station: StationHealth; close: () => void } = $props();

  let form = $state<SettingsForm>();
  /** The settings as they were read. */
  let was: StationSettings = {};
  let withLogin = $state(false);
  const login = $state({ user: '', password: '' });
  let busy = $state(false);
  let trouble = $state('');

  const written = (key: Setting): boolean => station.written?.includes(key) ?? false;
  const hint = (key: 'duty_number' | 'listen' | 'broker'): string => say(written(key) ? 'settings.written.hint' : `settings.${key}.hint`);
  const offersLogin = $derived(Boolean(form?.settings.broker) && !written('broker'));

  async function read(): Promise<void> {
    form = await readSettings(client, station.id);
    was = $state.snapshot(form.settings);
  }

  async function attempt(step: () => Promise<void>): Promise<void> {
    [busy, trouble] = [true, ''];
    try {
      await step();
    } catch (e) {
      trouble = reasonOf(e);
      if (e instanceof Problem && e.body.code === 'stale') await read().catch(() => undefined); // the next try reads again
    }
    busy = false;
  }

  function save(e: SubmitEvent, settings: StationSettings): void {
    e.preventDefault();
    void attempt(async () => {
      if (await saveSettings(client, station.id, was, settings, offersLogin && withLogin ? login : undefined)) close();
      else trouble = say('settings.waits');
    });
  }

  onMount(() => void attempt(read));
</script>

<Dialog title={say('settings.title', { name: station.name })} {close}>
  {#if form}
    {const { settings, usual } = $derived(form)}
    <form onsubmit={(e) => save(e, settings)} aria-busy={busy}>
      {#if isTrusted(station.kind)}
        <label>{say('settings.duty_number')}<input type="tel" class="figures" autocomplete="off" maxlength="40" disabled={written('duty_number')} bind:value={settings.duty_number} /></label>
        <p class="quiet">{hint('duty_number')}</p>
      {:else}
        <label class="choice">
          <input type="checkbox" disabled={written('voter')} bind:checked={() => (written('voter') ? undefined : settings.voter) ?? (station.vote === 'voting' || station.vote === 'may_vote'), (on) => (settings.voter = on)} />
          {say('settings.voter')}
        </label>
        <p class="quiet">{say(written('voter') ? 'settings.written.hint' : 'settings.voter.cost')}</p>
      {/if}
      <fieldset>
        <legend>{say('settings.budgets')}</legend>
        <div class="row">
          {#each budgets as key (key)}
            <label>
              {say(`settings.${key}`)}
              {#if written(key)}
                <input disabled value={say('settings.written')} />
              {:else}
                <input type="number" class="figures" min="0" placeholder={String(usual[key])} bind:value={settings[key]} />
              {/if}
            </label>
          {/each}
        </div>
        <p class="quiet">{say('settings.budgets.hint')}</p>
      </fieldset>
      <fieldset>
        <legend>{say('settings.inputs')}</legend>
        {#each ['listen', 'broker'] as const as key (key)}
          <label>{say(`settings.${key}`)}<input autocomplete="off" autocapitalize="off" spellcheck="false" maxlength="60" disabled={written(key)} bind:value={settings[key]} /></label>
          <p class="quiet">{hint(key)}</p>
        {/each}
        {#if offersLogin}
          <label class="choice"><input type="checkbox" bind:checked={withLogin} /> {say('settings.login')}</label>
          {#if withLogin}
            <div class="row">
              <label>{say('settings.login.user')}<input autocomplete="off" autocapitalize="off" maxlength="100" bind:value={login.user} /></label>
              <label>{say('settings.login.password')}<input type="password" autocomplete="new-password" maxlength="100" bind:value={login.password} /></label>
            </div>
            <p class="quiet">{say('settings.login.hint')}</p>
          {/if}
        {/if}
      </fieldset>
      <p class="quiet">{say('settings.lead')}</p>
      <button class="act" disabled={busy}>{say('settings.save')}</button>
    </form>
  {/if}
  {#if trouble}<p class="notice" role="alert" {@attach reveal}>{trouble}</p>{/if}
</Dialog>

<style>
  form,
  fieldset {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
  }
  .row {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(8.5em, 1fr));
    gap: 6px 10px;
  }
  form p {
    margin: 0 0 6px;
    font-size: 0.9em;
  }
  legend {
    font-weight: 700;
  }
</style>
