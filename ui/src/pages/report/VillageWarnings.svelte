<script lang="ts">
  import type { WarningView } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { isCurrent, Warnings } from '../../lib/desk/warnings.svelte';

  // Loads the warnings that a resident reads. It shows nothing, and is a component so that the first view can do without its code.
  const { desk, home, loaded }: { desk: Desk; home: string; loaded: (warnings: WarningView[]) => void } = $props();

  const warnings = new Warnings(() => desk, [], () => home);

  $effect(() => loaded(warnings.list.filter(isCurrent)));
</script>
