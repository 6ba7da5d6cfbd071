import type { RuleOffer } from '../../lib/api/api';

/** An offer is shown unasked only while it is unanswered, and would work as it is. */
export const isPressing = (o: RuleOffer): boolean => o.state === 'open' && !o.warning;
