import { Client, Problem, Unreachable } from '../api/client';
import type { Session } from './session.svelte';

/** How many posts are asked: the person is waiting. */
const maxPosts = 3;

/**
 * Asks the first post or centre that answers, for what village stations do not accept. first is tried before the others,
 * if it is one of them. Errors: the Problem of a post that refuses, else Unreachable.
 */
export async function atPost<T>(session: Session, ask: (post: Client) => Promise<T>, first = ''): Promise<T> {
  const posts = session.bases().filter((b) => session.stations.trusted(b));
  let failure: unknown = new Unreachable('');
  for (const base of posts.sort((a, b) => Number(b === first) - Number(a === first)).slice(0, maxPosts)) {
    try {
      return await askSignedIn(session, base, ask);
    } catch (e) {
      if (!(e instanceof Problem)) continue;
      if (e.status < 500 && e.status !== 401) throw e;
      failure = e;
    }
  }
  throw failure;
}

async function askSignedIn<T>(session: Session, base: string, ask: (post: Client) => Promise<T>): Promise<T> {
  await session.ensureToken(base);
  const post = new Client(
    () => base,
    () => session.tokenFor(base),
    () => session.renewed(base, false),
  );
  return ask(post);
}
