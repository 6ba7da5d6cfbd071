<script lang="ts">
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { trustedKinds } from '../../lib/session/stationdirectory';
  import { say } from '../../words/words.svelte';

  // A matter has all that its outcome requires. Only a post or centre resolves it, so this says what it waits for.
  const { desk, unsent, byDesk = false }: { desk: Desk; /** the outcome is still on this phone */ unsent: boolean; byDesk?: boolean } = $props();

  /** A post that is in reach resolves within so many ms. If it has not, it has left the matter to its desk. */
  const resolvedWithin = 60_000;

  const posts = $derived(desk.county.stations.filter((s) => trustedKinds.includes(s.kind)));
  const cut = $derived(desk.feed.state !== 'up' || !posts.some((s) => s.alive));
  let late = $state(false);

  $effect(() => {
    late = false;
    if (cut || unsent) return;
    const timer = setTimeout(() => (late = true), resolvedWithin);
    return () => clearTimeout(timer);
  });
</script>

<p role="status"><strong>{say(cut && !byDesk ? 'work.closing.cut' : late || byDesk ? 'work.closing.desk' : 'village.said')}</strong></p>
