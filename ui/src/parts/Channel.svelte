<script lang="ts">
  import type { Shown } from '../lib/api';
  import type { Desk } from '../lib/desk.svelte';

  const props: { desk: Desk; incident: Shown } = $props();
  void (() => props);
</script>
