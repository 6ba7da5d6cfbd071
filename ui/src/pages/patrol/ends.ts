import { say } from '../../words/words.svelte';

/** The message for an ended alarm, by the kind of event that ended it. */
export interface End {
  title: string;
  words: string;
}

export function endOf(kind: string): End {
  switch (kind) {
    case 'released':
      return { title: say('phone.end.enough'), words: say('phone.end.enough.why') };
    case 'police':
      return { title: say('phone.end.police'), words: say('phone.end.stop') };
    case 'merged':
      return { title: say('phone.end.merged'), words: say('phone.end.merged.why') };
    case 'found':
      return { title: say('phone.end.found'), words: say('phone.end.stop') };
    case 'resolved':
      return { title: say('phone.end.done'), words: say('phone.end.stop') };
    case 'cancelled':
      return { title: say('phone.end.cancelled'), words: say('phone.end.stop') };
    case 'registered':
    case 'void':
      return { title: say('phone.end.registered'), words: say('phone.end.stop') };
    case 'stood_down':
    case 'corrected':
      return { title: say('phone.end.stood_down'), words: say('phone.end.stop') };
  }
  return { title: say('phone.end.gone'), words: say('phone.end.stop') };
}
