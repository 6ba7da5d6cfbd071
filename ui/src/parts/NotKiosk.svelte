<script lang="ts">
  import { rememberedCounty } from '../lib/session/entry';
  import { say } from '../words/words.svelte';
  import '../styles/door.css';
  import PageButtons from './PageButtons.svelte';

  // A kiosk page works only on its station's own machine: at another address nobody could tell whose kiosk it is.
  const here = rememberedCounty();
</script>

<main class="door">
  <header>
    <h1>{say('kiosk.elsewhere')}</h1>
    <PageButtons />
  </header>
  <section class="card">
    <p>{say('kiosk.elsewhere.why', { station: here?.station ?? '' })}</p>
    <p><strong>{say('kiosk.elsewhere.do')}</strong></p>
    <p class="quiet">{say('kiosk.elsewhere.port')}</p>
  </section>
  <p><a href="/">{say('start.back')}</a></p>
</main>
