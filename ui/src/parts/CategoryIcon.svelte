<script lang="ts">
  // A line drawing for each category; others get a bell.
  const { id }: { id: string } = $props();
  const drawings: Record<string, string> = {
    abduction: 'M9 7a3 3 0 1 0 6 0a3 3 0 1 0-6 0M4 21c0-5 3-8 8-8M15 14l6 6M21 14l-6 6',
    missing: 'M7 6a3 3 0 1 0 6 0a3 3 0 1 0-6 0M4 21c0-5 2-8 6-8 1.500 0 2.700.4 3.700 1.100M14.500 17.500a3 3 0 1 0 6 0a3 3 0 1 0-6 0M19.700 19.700l2.300 2.300',
    emergency: 'M9 3h6v6h6v6h-6v6H9v-6H3V9h6z',
    fire: 'M12 3c1 4 6 6 6 11a6 6 0 0 1-12 0c0-3 2-4 2-7 2 1 3 2 4-4z',
    fire_hazard: 'M12 3 2 21h20zM12 10v5M12 18v.5',
    security: 'M12 2.500 20 6v6c0 5-3.500 8-8 9.500C7.500 20 4 17 4 12V6zM12 8v5M12 16v.5',
    security_hazard: 'M12 2.500 20 6v6c0 5-3.500 8-8 9.500C7.500 20 4 17 4 12V6z',
    dispute: 'M3 5h11v8H8l-3 3v-3H3zM16 9h5v8h-2v3l-3-3h-5v-2',
    domestic_violence: 'M3 11 12 3l9 8M5 10v11h14V10M12 12v4M12 18v.5',
    traffic: 'M3 16V11l2-5h14l2 5v5zM3 11h18M6 16v3M18 16v3',
    fraud: 'M7 2h10v20H7zM11 19h2M10 7l4 6M14 7l-4 6',
    public_facility: 'M12 22V9M9 9h6l-1.500-6h-3zM7 22h10',
    service: 'M4 8h16v12H4zM9 8V4h6v4',
    assistance: 'M3 12l5-5 4 3 4-3 5 5-9 8z',
    suspicious: 'M2 12c3-5 6.500-7 10-7s7 2 10 7c-3 5-6.500 7-10 7s-7-2-10-7zM9 12a3 3 0 1 0 6 0a3 3 0 1 0-6 0',
    violence: 'M12 2l2 6 6-3-3 6 5 3-6 1 1 7-5-5-5 5 1-7-6-1 5-3-3-6 6 3z',
    village: 'M2 12l7-7 7 7M4 10v10h10V10M14 8l2-2 6 6M20 10v10h-6M9 20v-5',
    visit: 'M6 21V3h12v18M3 21h18M14.5 12v1',
    proposal: 'M9 18h6M10 21h4M9 15c0-2-3-3-3-6.500a6 6 0 0 1 12 0c0 3.500-3 4.500-3 6.500z',
    errand: 'M3 10h18l-2 10H5zM8 10l3-6M16 10l-3-6M9.500 14v3M14.500 14v3',
    notice: 'M3 10v5h4l10 4V6L7 10zM7 15l1.500 5H11l-1-3.800M20 10v5',
    lookup: 'M4 10.5a6.5 6.5 0 1 0 13 0a6.5 6.5 0 1 0-13 0M15.5 15.5 21 21',
    help: 'M8 9a4 4 0 1 1 5.500 3.700c-1 .5-1.500 1-1.500 2.300M12 19v.5',
  };
  const bell = 'M6 17V11a6 6 0 0 1 12 0v6l2 2H4zM10 21h4';
</script>

<svg viewBox="0 0 24 24" aria-hidden="true"><path d={drawings[id] ?? bell} /></svg>

<style>
  svg {
    width: 2.2em;
    height: 2.2em;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.7;
    stroke-linecap: round;
    stroke-linejoin: round;
    flex: none;
  }
</style>
