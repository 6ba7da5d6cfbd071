<script lang="ts">
  import type { Invitation, Person } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { reasonOf } from '../../words/reason';
  import Dialog from '../../parts/Dialog.svelte';
  import InvitationCard from '../../parts/InvitationCard.svelte';
  import { roleWords } from '../../words/roles.svelte';
  import { say } from '../../words/words.svelte';

  // A grid leader or cadre lets the new phone of somebody of the village in, face to face.
  const { desk, people, close }: { desk: Desk; people: Person[]; close: () => void } = $props();
  let chosen = $state('');
  let invitation = $state.raw<Invitation>();
  let trouble = $state('');

  async function submit(e: SubmitEvent): Promise<void> {
    e.preventDefault();
    trouble = '';
    try {
      await desk.county.people.prepare([chosen]);
      invitation = await desk.client.post<Invitation>(`/v1/people/${chosen}/invitation`, {});
    } catch (e) {
      trouble = reasonOf(e);
    }
  }
</script>

<Dialog title={invitation ? say('invite.title', { person: desk.county.nameOf(chosen) }) : say('vouch.title')} {close}>
  {#if invitation}
    <InvitationCard {invitation} copies={false} />
  {:else}
    <form onsubmit={submit}>
      <p>{say('vouch.means')}</p>
      <label>
        {say('vouch.whom')}
        <select bind:value={chosen} required>
          {#each people as p (p.id)}<option value={p.id}>{p.name} · {roleWords(p.roles)}</option>{/each}
        </select>
      </label>
      {#if trouble}<p role="alert">{trouble}</p>{/if}
      <button type="submit" class="act">{say('vouch.show')}</button>
    </form>
  {/if}
</Dialog>

<style>
  form {
    display: grid;
    gap: 14px;
  }
</style>
