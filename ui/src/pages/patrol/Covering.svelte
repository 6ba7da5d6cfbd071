<script lang="ts">
  import type { Desk } from '../../lib/desk.svelte';

  const props: { desk: Desk; opened: string | undefined; show: (who: Desk, id: string) => void } = $props();
  void (() => props);
</script>
