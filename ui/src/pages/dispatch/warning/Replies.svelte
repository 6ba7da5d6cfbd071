<script lang="ts">
  import type { WarningReply, WarningReplyStep } from '../../../lib/api/api';
  import { minuteWords } from '../../../words/warning';
  import { say } from '../../../words/words.svelte';
  import Dial from '../Dial.svelte';
  import type { Reply } from './roll';

  // Texts and calls from villages, each with what the desk can do about it.
  const { replies, label, take }: { replies: Reply[]; label: string; take: (reply: WarningReply, step: WarningReplyStep['step']) => void } = $props();
</script>

<ul aria-label={label}>
  {#each replies as { key, village, reply: r } (key)}
    <li class={{ unread: !r.read }}>
      <div>
        <p><strong>{village.name}</strong> <small>{village.township}</small> {r.name} {#if r.phone}<Dial number={r.phone} label="desk.caller.call" />{/if}</p>
        <p class="words">
          {r.way === 'call' ? say('roll.reply.call') : r.awaited ? say('roll.reply.awaited') : `“${r.text ?? ''}”`}
          <small>{r.times > 1 ? say('roll.reply.times', { n: r.times, time: minuteWords(r.at) }) : minuteWords(r.at)}</small>
        </p>
      </div>
      {#if r.read}<small class="quiet">{say('roll.reply.was_read')}</small>
      {:else}<button type="button" aria-label="{say('roll.reply.read')} {village.name}" onclick={() => take(r, 'read')}>{say('roll.reply.read')}</button>{/if}
      {#if !r.awaited}
        {const does = $derived(say(r.incident ? 'roll.reply.open' : 'roll.reply.raise'))}
        <button type="button" aria-label="{does} {village.name}" onclick={() => take(r, 'raise')}>{does}</button>
      {/if}
    </li>
  {/each}
</ul>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 5.5em 7em;
    align-items: center;
    gap: 8px;
    margin-bottom: 4px;
    padding: 6px 8px 6px 12px;
    border-radius: 14px;
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  li > small {
    text-align: center;
  }
  button {
    padding: 4px 6px;
  }
  .unread {
    background: var(--g2-soft);
  }
  .words {
    font-size: 17px;
  }
  .words small {
    white-space: nowrap;
  }
  @media (max-width: 600px) {
    li {
      grid-template-columns: 1fr 1fr;
    }
    div {
      grid-column: 1 / -1;
    }
  }
</style>
