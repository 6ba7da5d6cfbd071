<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { say } from '../../../words/words.svelte';
  import Replies from './Replies.svelte';

  // The head of the roll: replies that nobody has read, and those that were read, folded away.
  const { replies, unread, take }: Omit<ComponentProps<typeof Replies>, 'label'> & { unread: number } = $props();

  /** Replies stay in place while the pointer is over them, so that a second click does not mark the next one as read. */
  let held = $state.raw<string[]>([]);
  const shown = $derived(replies.filter((r) => !r.reply.read || held.includes(r.key)));
  const rest = $derived(replies.filter((r) => !shown.includes(r)).reverse());
</script>

<section aria-label={say('roll.replies')} class={{ unread }} onpointermove={() => (held = shown.map((r) => r.key))} onpointerleave={() => (held = [])}>
  {#if shown.length}
    <h3>{unread ? say('roll.replies.unread', { n: unread }) : say('roll.replies.all_read')}</h3>
    <Replies replies={shown} label={say('roll.replies.new')} {take} />
  {/if}
  {#if rest.length}
    <details>
      <summary class="quiet">{say('roll.replies.read')}</summary>
      <Replies replies={rest} label={say('roll.replies.read')} {take} />
    </details>
  {/if}
</section>

<style>
  section {
    flex: none;
    max-height: 45vh;
    overflow-y: auto;
  }
  h3,
  summary {
    padding: 4px 12px;
  }
  .unread h3 {
    color: var(--g2);
  }
</style>
