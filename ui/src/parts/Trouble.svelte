<script lang="ts">
  const { said }: { said: string } = $props();
</script>

{#if said}<p class="notice" role="alert">{said}</p>{/if}
