<script lang="ts">
  import { chosen, say } from '../words/words.svelte';
</script>

<button type="button" class="plain language" lang={chosen.language === 'zh' ? 'en' : 'zh-CN'} onclick={() => chosen.toggle()}>
  {say(chosen.failed ? 'opening.english' : 'app.language')}
</button>

<style>
  .language {
    padding: 8px 10px;
    white-space: nowrap;
  }
</style>
