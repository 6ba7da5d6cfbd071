<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { Cards, type Card } from '../lib/session/cards';
  import { Client } from '../lib/api/client';
  import { askEntry, rememberedCounty } from '../lib/session/entry';
  import type { FactorProof } from '../lib/session/secondfactor.svelte';
  import { Session } from '../lib/session/session.svelte';
  import { reasonOf } from '../words/reason';
  import { say } from '../words/words.svelte';
  import Dialog from './Dialog.svelte';
  import Entrance from './Entrance.svelte';
  import IdleLock from './IdleLock.svelte';
  import PasswordForm from './PasswordForm.svelte';
  import SignIn from './SignIn.svelte';

  // The frame of pages for office work. They need a session but no live connection.
  const { page, preferred, children }: { page: string; preferred: string[]; children: Snippet<[Client, Session]> } = $props();

  const cards = new Cards();
  // svelte-ignore state_referenced_locally
  const session = new Session(page, cards);
  const client = new Client(
    () => session.base,
    () => session.tokenFor(session.base),
    (reading, why) => {
      if (!reading) [refusal, putOff] = [why ? reasonOf(why) : '', false];
      return session.renewed(session.base, reading);
    },
  );
  const nobody = new Client(
    () => '',
    () => '',
  );
  let demo = $state(rememberedCounty()?.demo);
  let here = $state.raw<Card[]>([]);
  let trouble = $state('');
  /** The dialog was closed, to read what is on the page. */
  let putOff = $state(false);
  /** Why the last change needs a new sign-in. */
  let refusal = $state('');
  const asked = new URLSearchParams(window.location.search).get('person');

  onMount(async () => {
    here = await cards.all();
    const own = here.find((c) => c.id === session.person?.id);
    if (own && session.way === 'card') session.useCard(own); // a reload keeps only the token
    demo = await askEntry().then(
      (e) => e.demo,
      () => demo ?? true,
    );
    // In the demo, a link from a desk keeps the person.
    if (demo && asked && session.person?.id !== asked) void session.signIn(nobody, { person: asked }).catch(() => undefined);
  });

  async function renew(login: string, word?: string, factor?: FactorProof): Promise<void> {
    const before = session.person?.id;
    await session.signInBy(login, word, session.bases(), factor);
    refusal = '';
    if (session.person?.id !== before) window.location.reload(); // the page still holds what the other person had open
  }

  async function enterBy(card: Card): Promise<void> {
    session.useCard(card);
    await session.ensureToken(window.location.origin)?.catch((e: unknown) => (trouble = reasonOf(e)));
  }
</script>

{#if session.token}
  {#if session.lapsed && putOff}
    <p class="notice" role="alert">{say('session.over')} <button type="button" onclick={() => (putOff = false)}>{say('session.again')}</button></p>
  {/if}
  {@render children(client, session)}
  <IdleLock {session} base={() => session.base} enter={renew} />
  {#if session.lapsed && !session.locked && !putOff}
    <Dialog title={say('session.again')} close={() => (putOff = true)}>
      {#if refusal}<p class="quiet">{refusal}</p>{/if}
      <PasswordForm login={session.login} button={say('door.enter')} enter={renew} />
    </Dialog>
  {/if}
{:else if demo}
  <SignIn {session} client={nobody} {preferred} entered={() => undefined} />
{:else if demo === false}
  <Entrance {session} cards={here} {trouble} entered={() => undefined} choose={(c) => void enterBy(c)} />
{/if}
