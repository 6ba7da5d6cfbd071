<script lang="ts">
  import type { RuleRow } from '../../../lib/api/api';
  import Dialog from '../../../parts/Dialog.svelte';
  import { chosen, say } from '../../../words/words.svelte';

  // Asks for the name of a new department, or of a new category and the one that it begins as.
  const { copies, first, add, close }: { copies: RuleRow[] | undefined; first: string; add: (name: string, from: string) => void; close: () => void } = $props();

  let name = $state('');
  // svelte-ignore state_referenced_locally
  let from = $state(copies?.some((r) => r.id === first) ? first : '');

  function submit(e: SubmitEvent): void {
    e.preventDefault();
    add(name, from);
  }
</script>

<Dialog title={say(copies ? 'rules.add.categories' : 'rules.add.roles')} {close}>
  <form onsubmit={submit}>
    <label>{say('rules.add.name')}<input bind:value={name} maxlength="40" /></label>
    {#if copies}
      <label>
        {say('rules.add.from')}
        <select bind:value={from}>
          <option value="">{say('rules.select')}</option>
          {#each copies as r (r.id)}<option value={r.id}>{r.title[chosen.language]}</option>{/each}
        </select>
      </label>
      <p class="quiet">{say('rules.add.means')}</p>
    {/if}
    <button class="act" disabled={!name.trim() || (copies && !from)}>{say('rules.add')}</button>
  </form>
</Dialog>
