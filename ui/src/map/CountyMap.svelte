<script lang="ts" module>
  import { later } from '../parts/later.svelte';

  // Leaflet is as large as the rest of a phone's first view. Only what MapView alone imports may import it.
  const MapView = later(() => import('./MapView.svelte'));
</script>

<script lang="ts">
  import type { ComponentProps } from 'svelte';

  let { view = $bindable(), ...rest }: ComponentProps<typeof MapView> = $props();
</script>

<MapView bind:view {...rest} />
