<script lang="ts">
  import Screen from '../../parts/Screen.svelte';
  import DispatchDesk from './DispatchDesk.svelte';
  import { dispatchRoles } from '../../lib/session/session.svelte';
</script>

<Screen page="dispatch" preferred={dispatchRoles}>
  {#snippet children(desk)}<DispatchDesk {desk} />{/snippet}
</Screen>
