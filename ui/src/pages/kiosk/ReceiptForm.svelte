<script lang="ts">
  import type { Service } from '../../lib/county/services';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { enclosing, photoPlaceholder } from '../../lib/outbox/item';
  import PhotoInput from '../../parts/PhotoInput.svelte';
  import { say } from '../../words/words.svelte';
  import AskAddress from './AskAddress.svelte';
  import type { Errand } from './asking';
  import { isSettled } from './press';
  import type { Reported } from './reported.svelte';
  import WhenPicker from './WhenPicker.svelte';

  // Adds one thing to a reported incident, or asks once before it is called off. Each field states who will read it.
  const { r, doing, close }: { r: Reported; doing: Errand | 'phone'; close: () => void } = $props();

  // The form belongs to one incident.
  // svelte-ignore state_referenced_locally
  const caller = new Draft(`kiosk.caller.${r.id}`, { number: '', name: '' });
  // svelte-ignore state_referenced_locally
  const police = new Draft(`kiosk.police.${r.id}`, { number: '' });
  let photo = $state<Blob>();

  /** A photo of whoever is searched for is for all who search. */
  const shown = $derived(r.category?.asks?.some((q) => q.public));

  function giveNumber(): void {
    const [number, name] = [caller.value.number.trim(), caller.value.name.trim()];
    caller.sent(r.tell({ kind: 'caller_given', number, ...(name ? { name } : {}) }));
  }

  /** The form opens only while nobody may ring, so a refusal needs no message. */
  function answerRing(form: HTMLFormElement | null, agrees: boolean): void {
    if (!form?.reportValidity()) return;
    giveNumber();
    if (agrees) void r.tell({ kind: 'messaged', may_ring: true });
    close();
  }

  function called(service: Service): void {
    const number = police.value.number.trim();
    police.sent(r.tell({ kind: 'emergency_called', service, ...(number ? { number } : {}) }));
    close();
  }

  /** "All is well" holds for both alerts of a press. A mistake may be the answer alone, so it leaves the other alert standing. */
  function end(): void {
    const { other } = r;
    const reason = doing === 'cancel' ? {} : { reason: doing === 'fine' ? say('kiosk.fine') : doing };
    if (doing === 'fine' && other?.may?.includes('cancel_requested') && !isSettled(other)) void r.desk.do(other.id, { kind: 'cancel_requested', ...reason });
    void r.tell({ kind: 'cancel_requested', ...reason });
    close();
  }

  /** Only a button gives or refuses consent, or says which of several numbers was called. */
  function submit(e: SubmitEvent): void {
    e.preventDefault();
    const [service, another] = r.uncalled;
    if (doing === 'called' && service && !another) called(service);
    if (doing !== 'phone') return;
    giveNumber();
    close();
  }

  function sendPhoto(): void {
    void r.tell(shown ? { kind: 'described', photo: photoPlaceholder } : enclosing(photo, undefined), photo);
    close();
  }
</script>

{#if doing === 'address'}
  <AskAddress {r} {close} />
{:else if doing === 'move'}
  <h3 id="question">{say('book.when')}</h3>
  <WhenPicker choose={(wish) => (void r.tell({ kind: 'wished', ...wish }), close())} />
{:else if doing === 'photo'}
  <h3 id="question">{say('receipt.photo')}</h3>
  <p class="quiet">{say(shown ? 'kiosk.seen' : 'seen.police')}</p>
  <PhotoInput bind:photo />
  {#if photo}<button type="button" class="act" onclick={sendPhoto}>{say('kiosk.add.send')}</button>{/if}
{:else if doing === 'phone' || doing === 'ring'}
  <h3 id="question">{say(doing === 'ring' ? 'talk.ring.ask' : 'receipt.phone')}</h3>
  <p class="quiet">{say(doing === 'ring' ? 'talk.ring.seen' : 'kiosk.callback.seen')}</p>
  <form class="choices" onsubmit={submit}>
    <input type="tel" bind:value={caller.value.number} aria-label={say('kiosk.callback.number')} placeholder={say('kiosk.callback.number')} required maxlength="20" autocomplete="off" />
    <input class={{ named: doing === 'ring' }} bind:value={caller.value.name} aria-label={say('kiosk.callback.name')} placeholder={say('kiosk.callback.name')} maxlength="40" autocomplete="off" />
    {#if doing === 'ring'}
      <button type="button" onclick={(e) => answerRing(e.currentTarget.form, true)}>{say('talk.ring.yes')}</button>
      <button type="button" onclick={(e) => answerRing(e.currentTarget.form, false)}>{say('talk.ring.no')}</button>
    {:else}
      <button type="submit" class="act">{say('kiosk.add.send')}</button>
    {/if}
  </form>
{:else if doing === 'called'}
  <h3 id="question">{say('kiosk.called')}</h3>
  <form onsubmit={submit}>
    <label>{say('kiosk.called.number')}<input bind:value={police.value.number} maxlength="40" autocomplete="off" /></label>
    <div class="choices">
      {#each r.uncalled as service (service)}<button type="button" onclick={() => called(service)}>{say('kiosk.called.yes', { service })}</button>{/each}
    </div>
  </form>
{:else if doing !== 'more'}
  <h3 id="question">{doing === 'cancel' ? say('book.cancel') : say(`ending.ask.${doing}`)}</h3>
  <div class="choices"><button type="button" class="act" onclick={end}>{doing === 'cancel' ? say('book.cancel.yes') : say(`ending.yes.${doing}`)}</button></div>
{/if}

<style>
  [type='tel'],
  .named {
    grid-column: 1 / -1;
  }
</style>
