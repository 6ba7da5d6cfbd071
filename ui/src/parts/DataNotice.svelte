<script lang="ts">
  import type { Entry } from '../lib/api/api';
  import { chosen, say } from '../words/words.svelte';

  // Who is responsible for the county's personal data, what it is for, and for how long it is kept.
  const { entry }: { entry: Entry | undefined } = $props();
  const controller = $derived(entry?.controller);
  const years = $derived(entry?.keep_years);
</script>

<dl>
  <div>
    <dt>{say('notice.who')}</dt>
    <dd>{controller ? say('notice.who.is', { name: controller.name[chosen.language], contact: controller.contact }) : say('notice.who.missing')}</dd>
  </div>
  <div>
    <dt>{say('notice.for')}</dt>
    <dd>{say('notice.for.what')}</dd>
  </div>
  <div>
    <dt>{say('notice.keep')}</dt>
    <dd>
      {#if years?.most}{years.least === years.most ? say('notice.keep.years', { n: years.most }) : say('notice.keep.range', { from: years.least, to: years.most })}{/if}
      {say('notice.keep.public')}
    </dd>
  </div>
  <div>
    <dt>{say('notice.rights')}</dt>
    <dd>{say('notice.rights.how')}</dd>
  </div>
</dl>

<style>
  dl {
    display: grid;
    gap: 10px;
  }
  dt {
    font-weight: 700;
  }
</style>
