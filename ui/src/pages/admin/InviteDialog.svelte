<script lang="ts">
  import { onMount } from 'svelte';
  import type { Invitation, Member } from '../../lib/api/api';
  import { Problem } from '../../lib/api/client';
  import { reasonOf } from '../../words/reason';
  import { dispatchRoles } from '../../lib/session/session.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import InvitationCard from '../../parts/InvitationCard.svelte';
  import PasswordForm from '../../parts/PasswordForm.svelte';
  import { say } from '../../words/words.svelte';
  import type { Registry } from './registry.svelte';

  const { registry, member, login, phone = false, close }: { registry: Registry; member: Pick<Member, 'id' | 'name' | 'roles'>; login: string; phone?: boolean; close: () => void } = $props();
  let invitation = $state.raw<Invitation>();
  let trouble = $state('');
  /** He invites himself, in a county that demands a second factor. */
  let wantsProof = $state(false);

  /** The roles whose start page is made for a computer. */
  const deskRoles = [...dispatchRoles, 'admin', 'auditor', 'follow_up_caller'];

  onMount(async () => {
    try {
      invitation = await registry.invite(member.id);
    } catch (e) {
      trouble = reasonOf(e);
      wantsProof = e instanceof Problem && e.body.code === 'proof_needed';
    }
  });
</script>

<Dialog title={say(phone ? 'health.phone.set' : 'invite.title', { person: member.name })} {close} wide>
  {#if invitation}
    <InvitationCard {invitation} desk={!phone && member.roles.some((r) => deskRoles.includes(r))} />
  {:else if trouble}
    <p role="alert" class={{ asks: wantsProof }}>{trouble}</p>
    {#if wantsProof}<PasswordForm {login} button={say('enrol.next')} enter={async (...given) => void (invitation = await registry.inviteSelf(member.id, ...given))} />{/if}
  {:else}
    <p role="status">{say('app.loading')}</p>
  {/if}
</Dialog>

<style>
  .asks {
    margin-bottom: 12px;
  }
</style>
