<script lang="ts">
  import { onMount } from 'svelte';
  import type { Entry } from '../../lib/api/api';
  import type { Desk } from '../../lib/desk/desk.svelte';
  import { reasonOf } from '../../words/reason';
  import DataNotice from '../../parts/DataNotice.svelte';
  import { say } from '../../words/words.svelte';
  import Sheet from './Sheet.svelte';
  import type { Visit } from './visit.svelte';

  const { desk, visit }: { desk: Desk; visit: Visit } = $props();
  let entry = $state.raw<Entry>();
  let trouble = $state('');

  onMount(async () => {
    try {
      entry = await desk.client.get<Entry>('/v1/entry');
    } catch (e) {
      trouble = reasonOf(e);
    }
  });
</script>

<Sheet title={say('notice.title')} close={visit.home}>
  {#if entry}<DataNotice {entry} />{:else}<p role="status">{trouble || say('app.loading')}</p>{/if}
</Sheet>
