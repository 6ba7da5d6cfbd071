import { expect, test, vi } from 'vitest';
import type { Shown } from '../../lib/api/api';
import type { Desk } from '../../lib/desk/desk.svelte';
import { Actions } from './actions.svelte';

// The page stays when another person takes over, but its desk is replaced. The former desk's session has ended.
test('an action is sent by whoever is at the desk now', () => {
  const [former, present] = [{ do: vi.fn() }, { do: vi.fn() }];
  let desk = former;
  const actions = new Actions(() => desk as unknown as Desk, () => ({ id: 'fire' }) as Shown);
  desk = present;
  actions.act('acknowledged');
  expect(former.do).not.toHaveBeenCalled();
  expect(present.do).toHaveBeenCalledOnce();
});
