<script lang="ts">
  import { clock } from '../lib/time/clock.svelte';
  import type { Item } from '../lib/outbox/item';
  import { isKept, lateAfter } from '../lib/outbox/outbox.svelte';
  import { whyWords } from '../words/phrases';
  import { say } from '../words/words.svelte';

  // The delivery state of one action.
  const { item }: { item: Item } = $props();
  const late = $derived((clock.now, Date.now() - item.made > lateAfter));

  const words = $derived.by(() => {
    switch (item.state) {
      case 'writing':
        return say('kept.writing');
      case 'saved':
        return say(!item.durable ? 'kept.memory' : late ? 'kept.late' : 'kept.saved');
      case 'refused':
        return say('kept.refused', { why: whyWords(item.problem) });
      case 'taken':
        if (!isKept(item.kept)) return say('kept.nothere', { n: item.sent ?? 0 });
        if (item.kept?.recorded) return say('kept.recorded');
        if (item.kept?.near) return say('kept.near', { n: item.kept.near });
        return say('kept.here');
    }
  });
</script>

<span class={['mark', { bad: item.state === 'refused' || (late && item.state === 'saved') }]} role="status">
  {words}
  {#if item.photo && item.state !== 'refused'}· {say('photo.waits')}{/if}
  {#if item.voice && item.state !== 'refused'}· {say('voice.waits')}{/if}
  {#if item.photoLost}· {say('photo.dropped', { why: whyWords(item.photoLost) })}{/if}
  {#if item.voiceLost}· {say('voice.dropped', { why: whyWords(item.voiceLost) })}{/if}
</span>

<style>
  .mark {
    font-weight: 400;
    color: var(--fine);
  }
  .bad {
    color: var(--stale);
  }
</style>
