<script lang="ts">
  import type { PushAddressView } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { clock, timeOf } from '../../lib/time/clock.svelte';
  import Trouble from '../../parts/Trouble.svelte';
  import { say } from '../../words/words.svelte';

  // A push address that was not made on this phone. Its person confirms or removes it.
  const { desk, address }: { desk: Desk; address: PushAddressView } = $props();
  let trouble = $state('');

  const bell = $derived(desk.bell);
  const asks = $derived(bell.asksAbout(address));
  /** The address of an enrolled phone ends only with that phone, which could otherwise make another. */
  const enrolled = $derived(!address.device.startsWith('ntfy:'));
  const origin = $derived(address.unconfirmed ? 'address.given' : enrolled ? 'address.phone' : 'address.kept');
  const facts = $derived({ person: desk.session.person?.name ?? '', maker: address.made_by ?? say('address.staff'), at: timeOf(address.since, clock.now) });

  async function answer(step: Promise<boolean>): Promise<void> {
    trouble = (await step) ? '' : bell.trouble;
  }
</script>

<div>
  <p>{say(origin, facts)} {asks ? say('address.ask') : ''}</p>
  {#if asks}<button type="button" disabled={bell.busy} onclick={() => answer(bell.confirm(address))}>{say('address.confirm')}</button>{/if}
  <button type="button" disabled={bell.busy} onclick={() => answer(bell.remove(address))}>{say(enrolled ? 'address.remove.phone' : 'address.remove')}</button>
  <Trouble said={trouble} />
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 6px 12px;
    padding: 6px 0;
  }
  p {
    width: 100%;
  }
</style>
