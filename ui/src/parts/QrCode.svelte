<script lang="ts">
  import encodeQR from 'qr';

  // A QR code, black on white in every theme: cameras cannot read inverted ones.
  const { text, label }: { text: string; label: string } = $props();
  const quiet = 4; // modules of white border, which scanners need

  const rows = $derived(encodeQR(text, 'raw', { ecc: 'medium', border: quiet }));
  const path = $derived(rows.map(runs).join(''));

  /** Draws each run of dark modules as one rectangle: a sheet of slips has thousands of codes. */
  function runs(row: boolean[], y: number): string {
    return row.map((on, x) => (on && !row[x - 1] ? `M${x} ${y}H${row.indexOf(false, x)}v1H${x}z` : '')).join('');
  }
</script>

<svg viewBox="0 0 {rows.length} {rows.length}" role="img" aria-label={label} shape-rendering="crispEdges">
  <rect width={rows.length} height={rows.length} fill="#fff" />
  <path d={path} fill="#000" />
</svg>

<style>
  svg {
    display: block;
    width: 100%;
    max-width: 320px;
    margin: 0 auto;
    border-radius: 8px;
  }
</style>
