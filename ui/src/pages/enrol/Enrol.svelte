<script lang="ts">
  import { onMount } from 'svelte';
  import PageButtons from '../../parts/PageButtons.svelte';
  import { say } from '../../words/words.svelte';
  import InstallFirst from './InstallFirst.svelte';
  import CodeForm from './CodeForm.svelte';
  import Consent from './Consent.svelte';
  import DeskForm from './DeskForm.svelte';
  import { Enrolment, workplace } from './enrolment.svelte';
  import InAppBrowser from './InAppBrowser.svelte';
  import Insecure from './Insecure.svelte';
  import Lost from './Lost.svelte';
  import Ready from './Ready.svelte';
  import FactorField from '../../parts/FactorField.svelte';
  import Trouble from '../../parts/Trouble.svelte';

  const enrolment = new Enrolment();
  onMount(() => void enrolment.begin(window.location));
</script>

<main class="door">
  <header>
    <p class="place"><img src="/hive.svg" alt="" width="26" height="26" />{enrolment.entry?.station.name || say('app.name')}</p>
    <PageButtons />
  </header>
  {#if enrolment.stage === 'inside'}
    <InAppBrowser />
  {:else if enrolment.stage === 'insecure'}
    <Insecure {enrolment} />
  {:else if enrolment.stage === 'code'}
    <CodeForm {enrolment} />
  {:else if enrolment.stage === 'unusable'}
    <h1>{say('enrol.unusable')}</h1>
    <section class="card">
      <Trouble said={enrolment.trouble} />
      <button type="button" disabled={enrolment.busy} onclick={() => void enrolment.loadInvitation()}>{say('signin.retry')}</button>
    </section>
    {#if enrolment.here.length}<p><a class="go" href="/patrol">{say('enrol.go')}</a></p>{/if}
    <p><a href="/enrol">{say('enrol.code.title')}</a></p>
  {:else if enrolment.stage === 'lost'}
    <Lost {enrolment} />
  {:else if enrolment.stage === 'install'}
    <InstallFirst {enrolment} />
  {:else if enrolment.stage === 'consent'}
    <Consent {enrolment} />
  {:else if enrolment.stage === 'desk'}
    <DeskForm {enrolment} />
  {:else if enrolment.stage === 'ready'}
    <Ready {enrolment} />
  {:else if enrolment.stage === 'done'}
    <h1>{say('enrol.done')}</h1>
    <section class="card">
      <p>{say('enrol.done.desk', { login: enrolment.session.login })}</p>
      <a class="go" href={workplace(enrolment.session.person)}>{say('enrol.go')}</a>
    </section>
    {#if enrolment.key !== 'no'}
      <section class="card">
        <p role="status">{say(enrolment.key === 'added' ? 'key.added' : 'key.why')}</p>
        <Trouble said={enrolment.trouble} />
        {#if enrolment.key === 'offered'}
          <FactorField factor={enrolment.factor} />
          <button type="button" disabled={enrolment.busy} onclick={() => void enrolment.addKey()}>{say('key.add')}</button>
        {/if}
      </section>
    {/if}
  {:else if enrolment.stage === 'demo'}
    <h1>{say('enrol.demo')}</h1>
    <p><a href="/">{say('start.back')}</a></p>
  {:else}
    <p class="quiet" role="status">{say('app.loading')}</p>
  {/if}
</main>

<style>
  .place {
    display: flex;
    align-items: center;
    gap: 8px;
    font-weight: 700;
  }
</style>
