<script lang="ts">
  import type { PageDesks } from '../lib/desk/pagedesks.svelte';
  import type { Desk } from '../lib/desk/desk.svelte';
  import { say } from '../words/words.svelte';
  import Dialog from './Dialog.svelte';
  import PasswordForm from './PasswordForm.svelte';

  // Signs another person in at a desk, or renews the session. Input and selection stay, and alarms continue.
  const { pageDesks, desk }: { pageDesks: PageDesks; desk: Desk } = $props();
  const same = $derived(desk.session.lapsed || desk.session.ending || desk.session.refused !== '');
</script>

<Dialog title={say(same ? 'change.again' : 'change.title')} close={() => (desk.changing = false)}>
  {#if same && desk.outbox.items.some((i) => i.state === 'saved')}<p class="notice" role="alert">{say('change.unsent')}</p>{/if}
  {#if !desk.session.refused}<p class="quiet">{say('change.keeps')}</p>{/if}
  <PasswordForm
    login={same ? desk.session.login : ''}
    button={say('change.enter')}
    enter={(...given) => pageDesks.change(desk, ...given)}
  />
  <button type="button" class="plain leave" onclick={() => void desk.leave()}>{say('change.leave', { person: desk.session.person?.name ?? '' })}</button>
</Dialog>

<style>
  p {
    margin-bottom: 12px;
  }
  .leave {
    width: 100%;
    margin-top: 10px;
  }
</style>
