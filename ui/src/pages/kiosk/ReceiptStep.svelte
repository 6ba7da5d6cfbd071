<script lang="ts">
  import type { Action, Shown } from '../../lib/api/api';
  import { placeHint, readersHint } from '../../lib/county/categories';
  import { landmarksAround } from '../../lib/county/lastseen';
  import { wayGiven } from '../../lib/incident/way';
  import type { Item } from '../../lib/outbox/item';
  import LastSeenForm from '../../parts/LastSeenForm.svelte';
  import { travelWords } from '../../words/phrases';
  import { chosen, say } from '../../words/words.svelte';
  import Ask from './Ask.svelte';
  import { asksLooksOnly } from './asking';
  import { stepOf, type Step } from './steps';
  import Compass from './Compass.svelte';
  import type { Reported } from './reported.svelte';
  import { placeAction, placeQuestion } from './whereabouts';

  // One of the receipt's questions. Each answer is sent at once: the reporter may run off before the next.
  const { r, i, step, next }: { r: Reported; i: Shown; step: Step; next: () => void } = $props();

  /** The greatest lengths of an answer and of a note, in characters, as in the rules. */
  const [maxAnswer, maxNote] = [200, 1000];
  /** One row of choices. */
  const maxSpots = 3;

  const { county } = $derived(r.desk);
  const witness = $derived(Boolean(i.chase?.witnessed));
  const question = $derived(r.category?.asks?.find((q) => stepOf(q.id) === step));
  const travels = $derived([...(witness ? [] : ['slow_foot']), 'foot', 'bicycle', 'e_trike', 'car']);
  const spots = $derived([
    ...(r.desk.page === 'kiosk' ? [{ id: county.stationOf(r.visit.station)?.name ?? r.visit.station, name: say('kiosk.where.here') }] : []),
    // Whoever is ill is in a house, and the defibrillator's place needs the room.
    ...(i.category === 'emergency' ? [] : landmarksAround(county, i.moved_from ?? i.place)).map(({ words }) => ({ id: words, name: words })),
  ]);
  const readers = $derived.by(() => {
    if (question?.public) return say(i.chase ? 'kiosk.sought.hint' : 'kiosk.seen');
    return say(question ? readersHint(r.category, r.answers) : 'seen.police');
  });

  function send(action: Action): Promise<Item> {
    const item = r.tell(action);
    next();
    return item;
  }
</script>

{#if step === 'where'}
  <Ask
    title={say(i.category === 'emergency' ? 'kiosk.where.person' : 'kiosk.where.ask')}
    readers={say(placeQuestion(r.category) ? placeHint(r.category, r.answers) : 'seen.police')}
    field={{ draft: `kiosk.where.${i.id}`, most: maxAnswer, example: say('kiosk.where.example') }}
    choices={spots.slice(0, maxSpots)}
    answer={(words) => send(placeAction(r.category, words, r.answers))}
  />
{:else if step === 'seen'}
  <LastSeenForm desk={r.desk} incident={i} close={next} framed witness={witness && !i.last_seen} />
{:else if step === 'heading'}
  {const from = $derived(r.sent.flatMap((b) => (b.kind === 'last_seen' && b.place ? [b.place] : [])).pop() ?? i.last_seen?.place ?? i.place)}
  <h3 id="question">{say('receipt.heading')}</h3>
  <Compass {county} from={i.chase?.from ? { ...i.chase.from, ...from } : from} choose={(heading) => void send(wayGiven({ ...r.way, heading }))} />
{:else if step === 'travel'}
  <Ask title={say('way.ask.travel')} choices={travels.map((id) => ({ id, name: travelWords(id) }))} answer={(travel) => send(wayGiven({ ...r.way, travel }))} />
{:else if question}
  {const { id, choices } = $derived(question)}
  <Ask
    title={asksLooksOnly(r, question) ? say('receipt.vehicle') : question.name[chosen.language]}
    {readers}
    choices={choices?.map((c) => ({ id: c.id, name: c.name[chosen.language] })) ?? []}
    field={choices?.length ? undefined : { draft: `kiosk.asked.${i.id}.${id}`, most: maxAnswer, before: r.answers[id] }}
    answer={(words) => send({ kind: question.public ? 'described' : 'asked', answers: { [id]: words } })}
  />
{:else}
  <Ask title={say('receipt.words')} {readers} field={{ draft: `kiosk.note.${i.id}`, most: maxNote }} answer={(words) => send({ kind: 'note', words })} />
{/if}
