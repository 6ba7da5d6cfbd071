<script lang="ts">
  import type { Shown } from '../lib/api/api';
  import { isFromDevice } from '../lib/incident/devices';
  import { say } from '../words/words.svelte';

  // Something that the reporter said is lost: he is asked to say it again, and those who work on it to ask him.
  const { incident: i, me }: { incident: Shown; me: string | undefined } = $props();

  const own = $derived(Boolean(i.mine?.say_again) || (Boolean(i.words_lost) && i.raised_by === me && i.source !== 'phone' && i.source !== 'counter'));
</script>

{#if own}<p class="notice" role="status">{say('lost.again')}</p>
{:else if i.words_lost}<p class="notice" role="status">{say(isFromDevice(i) ? 'inputs.lost' : i.silent ? 'lost.silent' : i.sealed ? 'lost.sealed' : 'lost.call')}</p>{/if}
