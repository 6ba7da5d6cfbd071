<script lang="ts">
  import type { Snippet } from 'svelte';
  import { isAppointment } from '../../lib/county/categories';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { Draft } from '../../lib/outbox/draft.svelte';
  import { streetsOnPhone } from '../../lib/geo/streets';
  import StreetChoice from '../../parts/StreetChoice.svelte';
  import { plainWords } from '../../words/phrases';
  import { chosen, say } from '../../words/words.svelte';
  import Sheet from './Sheet.svelte';
  import type { Visit } from './visit.svelte';
  import type { Wish } from './days';
  import WhenPicker from './WhenPicker.svelte';

  // Books a service or reports a hazard: one choice per page, and nothing is sent before the last tap.
  interface Booked extends Record<string, unknown> {
    answers: Record<string, string>;
    /** The wished time with its words. Without a wish any time will do; null means not chosen yet. */
    when: { wish?: Wish; words: string } | null;
    note: string;
  }
  const { desk, visit, id, village }: { desk: Desk; visit: Visit; id: string; village: Snippet | undefined } = $props();

  // The form belongs to one category.
  // svelte-ignore state_referenced_locally
  const draft = new Draft<Booked>(`kiosk.booking.${id}`, { answers: {}, when: null, note: '' });
  const booked = draft.value;
  // svelte-ignore state_referenced_locally
  const street = new Draft(`kiosk.booking.street.${id}`, { said: '' });
  // svelte-ignore state_referenced_locally
  const where = visit.where ?? street.value;

  const category = $derived(desk.county.category(id));
  const asked = $derived((category?.asks ?? []).filter((q) => q.choices?.length));
  const question = $derived(asked.find((q) => !booked.answers[q.id]));
  const appointment = $derived(isAppointment(category));
  const when = $derived(appointment ? booked.when : { words: '' });
  const title = $derived(question ? question.name[chosen.language] : say(!when ? 'book.when' : 'book.check'));

  function back(): void {
    const last = asked.filter((q) => booked.answers[q.id]).pop();
    if (appointment && when) booked.when = null;
    else if (last) booked.answers = { ...booked.answers, [last.id]: '' };
    else visit.go({ at: 'choices', door: 'village' });
  }

  const summary = $derived(asked.map((q) => q.choices?.find((c) => c.id === booked.answers[q.id])?.name[chosen.language] ?? '').filter(Boolean));

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    const note = booked.note.trim();
    const raised = visit.raise({
      category: id,
      ...(street.value.said ? { place: { words: street.value.said } } : {}),
      answers: { ...booked.answers },
      ...(note ? { note } : {}),
      ...(when?.wish ? { wished: { ...when.wish } } : {}), // without words: "tomorrow" would be wrong a day later
    });
    street.sent(raised);
    draft.sent(raised);
  }
</script>

<Sheet {title} close={back}>
  {#if question}
    <ul>
      {#each question.choices ?? [] as c (c.id)}
        <li>
          <button type="button" onclick={() => (booked.answers = { ...booked.answers, [question.id]: c.id })}>{c.name[chosen.language]}</button>
        </li>
      {/each}
    </ul>
  {:else if !when}
    <WhenPicker choose={(wish, words) => (booked.when = { wish, words })} />
    <button type="button" onclick={() => (booked.when = { words: '' })}>{say('book.anytime')}</button>
  {:else}
    <form onsubmit={submit}>
      <p><strong>{plainWords(category, id)}</strong> · {summary.join(' · ')}</p>
      {#if appointment}<p>{when.words || say('book.anytime')}</p>{/if}
      <StreetChoice {category} streets={visit.streets} room={desk.page === 'kiosk' ? 0 : streetsOnPhone} bind:words={where.said} />
      <label>{say(appointment ? 'book.note' : 'book.note.hazard')} <small class="quiet">{say(category?.village ? 'seen.village' : 'book.seen')}</small><textarea bind:value={booked.note} rows="2" maxlength="500"></textarea></label>
      {@render village?.()}
      <button type="submit" class="act">{say(appointment ? 'book.send' : 'kiosk.confirm.send')}</button>
    </form>
  {/if}
</Sheet>

<style>
  ul {
    flex-grow: 1;
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    grid-auto-rows: 1fr;
    gap: var(--gap, 8px);
  }
  li {
    display: grid;
  }
  li button {
    padding: 4px;
    font-size: var(--subtitle, 18px);
  }
</style>
