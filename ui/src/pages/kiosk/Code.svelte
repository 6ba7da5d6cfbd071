<script lang="ts">
  import QrCode from '../../parts/QrCode.svelte';
  import { say } from '../../words/words.svelte';
  import Sheet from './Sheet.svelte';
  import type { Visit } from './visit.svelte';

  // The code that opens the page for reporting on somebody's own phone, large enough to scan from some steps away.
  // It is printed elsewhere: a second window or a print dialog would cover the panic button.
  const { visit }: { visit: Visit } = $props();
</script>

<Sheet title={say('report.code')} close={visit.home}>
  <div>
    <QrCode text={visit.code} label={say('report.code')} />
    <p>{say('report.code.how')}</p>
  </div>
</Sheet>

<style>
  div {
    flex: 1;
    display: grid;
    align-content: center;
    justify-items: center;
    gap: 18px;
    text-align: center;
  }
  div :global(svg) {
    width: 320px;
  }
</style>
