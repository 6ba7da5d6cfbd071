<script lang="ts">
  import type { NotJoinedPerson } from '../../../lib/api/api';
  import { roleWords } from '../../../words/roles.svelte';
  import { say } from '../../../words/words.svelte';
  import { lastDay } from './slips';

  // The people of one village who have not joined, on the screen or on paper.
  const { people }: { people: NotJoinedPerson[] } = $props();
</script>

<ul>
  {#each people as p (p.id)}
    <li>
      <span><strong>{p.name}</strong> <span class="quiet figures">{roleWords(p.roles)} {p.phone ?? ''}</span></span>
      <span class={{ quiet: !p.slip_until }}>{p.slip_until ? say('slips.has', { day: lastDay(p.slip_until) }) : say('slips.has.not')}</span>
    </li>
  {/each}
</ul>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 12px;
    padding: 8px 0;
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
    break-inside: avoid;
  }
</style>
