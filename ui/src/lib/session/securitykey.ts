import { Explained } from '../../words/reason';
import { say } from '../../words/words.svelte';
import type { Client } from '../api/client';
import type { FactorProof } from './secondfactor.svelte';

/** Whether this browser supports security keys with the JSON forms that stations use. */
export const keysUsable = (): boolean => typeof PublicKeyCredential === 'function' && 'parseRequestOptionsFromJSON' in PublicKeyCredential;

/** Asks for the security key of a login and returns its assertion. The owner touches the key meanwhile. */
export async function touchKey(station: Client, login: string): Promise<unknown> {
  const asked = await station.post<{ public_key: PublicKeyCredentialRequestOptionsJSON }>('/v1/session/key', { login });
  return answered(() => navigator.credentials.get({ publicKey: PublicKeyCredential.parseRequestOptionsFromJSON(asked.public_key) }));
}

/** Registers a security key for the person signed in. From then on it replaces the password at sign-in. */
export async function addKey(station: Client, person: string, password: string, factor: FactorProof): Promise<void> {
  const path = `/v1/people/${person}/key`;
  const asked = await station.get<{ public_key: PublicKeyCredentialCreationOptionsJSON }>(path);
  const credential = await answered(() => navigator.credentials.create({ publicKey: PublicKeyCredential.parseCreationOptionsFromJSON(asked.public_key) }));
  await station.change(path, { credential, current_password: password, ...factor });
}

/** Browsers report a missing key and a refused touch alike. */
async function answered(ask: () => Promise<Credential | null>): Promise<unknown> {
  try {
    return ((await ask()) as PublicKeyCredential).toJSON();
  } catch {
    throw new Explained(say('key.silent'));
  }
}
