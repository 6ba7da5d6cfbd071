<script lang="ts">
  import type { Member, RosterSlot } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { paced } from '../../lib/time/paced';
  import { reasonOf } from '../../words/reason';
  import { dispatchRoles, has } from '../../lib/session/session.svelte';
  import { isSpelled } from '../../words/people';
  import { say } from '../../words/words.svelte';

  // Chooses somebody for a shift: the post's own people first. If the county has more than a list can hold, a search finds the rest.
  let { desk, post, duty, person = $bindable() }: { desk: Desk; post: string; duty: RosterSlot['duty']; person: string } = $props();

  /** How many people are offered of the post, and of the whole county. */
  const [maxOfPost, maxOfCounty] = ['200', '50'];
  /** While somebody types, the station is asked once in so many ms. */
  const searchEvery = 150;

  let search = $state('');
  let offered = $state.raw<Member[]>([]);
  let searchable = $state(false);
  let trouble = $state('');

  /** A station with an older version does not filter. */
  const suits = (p: Member): boolean => (duty === 'dispatcher' ? has(p, dispatchRoles) : p.roles.some((r) => r !== 'reporter'));

  async function load(): Promise<void> {
    const { people } = desk.county;
    const [own, all] = await Promise.all([people.search({ q: search, duty, home: post, limit: maxOfPost }), people.search({ q: search, duty, limit: maxOfCounty })]);
    const found = [...new Map([...own.people, ...all.people].map((p) => [p.id, p])).values()].filter(suits);
    await people.prepare(found.map((p) => p.id));
    offered = found.sort((a, b) => Number(isSpelled(b, search)) - Number(isSpelled(a, search)) || Number(b.home === post) - Number(a.home === post) || a.id.localeCompare(b.id));
    searchable ||= all.more;
    trouble = '';
    if (!found.some((p) => p.id === person)) person = search && found.length === 1 ? (found[0]?.id ?? '') : '';
  }

  const ask = paced(() => load().catch((e: unknown) => (trouble = reasonOf(e))));
  $effect(() => {
    void [post, duty];
    ask(search ? searchEvery : 0);
  });

  /** Enter would add a shift for whoever was chosen before the search. */
  function keydown(e: KeyboardEvent): void {
    if (e.key === 'Enter' && !e.isComposing) e.preventDefault();
  }
</script>

<label>
  {say('roster.person')}
  <select bind:value={person} required>
    <option value=""></option>
    {#each offered as p (p.id)}<option value={p.id}>{desk.county.nameOf(p.id, p.name)}</option>{/each}
  </select>
</label>
{#if searchable}
  <label>{say('roster.search')}<input type="search" maxlength="100" placeholder={say('admin.search')} bind:value={search} onkeydown={keydown} /></label>
{/if}
{#if trouble}<p role="alert" class="notice">{trouble}</p>{/if}

<style>
  label {
    display: flex;
    flex-direction: column;
    max-width: 100%;
  }
</style>
