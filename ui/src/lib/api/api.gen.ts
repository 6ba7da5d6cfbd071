// Made by `npm run types` from api.schema.json. Do not edit.

/**
 * one of the event kinds
 */
export type Action =
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'emergency_called';
      number?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      service: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'registered';
      reason?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      void?: boolean;
    }
  | {
      grade: 1 | 2 | 3 | 4;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'graded';
      reason?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      around?: Point;
      continues?: boolean;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'wave';
      reason?: string;
      repeat?: boolean;
      ring: number;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      skills?: string[] | null;
      to?: string[] | null;
      wave?: number;
      wide?: boolean;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'accepted';
      place?: PlaceForm;
      reason?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'declined';
      place?: PlaceForm;
      reason?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'travel_chosen';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      travel: 'foot' | 'e_trike' | 'car';
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'en_route';
      place?: PlaceForm;
      reason?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'on_scene';
      place?: PlaceForm;
      reason?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'released';
      place?: PlaceForm;
      reason?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'support_requested';
      place?: PlaceForm;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      words?: string;
    }
  | {
      /**
       * the event of the call
       */
      call: string;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'support_settled';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      heading?: string;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'clue';
      photo?: string;
      place: PlaceForm;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      searched?: number;
      seen: boolean;
      seen_at: string;
      towards?: string;
      travel?: string;
      vehicle?: string;
      /**
       * SHA-256 of a voice message
       */
      voice?: string;
      words?: string;
    }
  | {
      card: Card;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'card_updated';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      card?: Card;
      /**
       * a category of GET /v1/rules; absent: it stays
       */
      category?: string;
      grade?: 1 | 2 | 3 | 4;
      /**
       * somebody is hurt
       */
      hurt?: boolean;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'corrected';
      place?: PlaceForm;
      reason?: string;
      ring?: number;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      sealed?: boolean;
      /**
       * the answer that a station has followed
       */
      upon?: string;
      wanted?: number;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'assigned';
      person: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      words?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'note';
      photo?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      /**
       * SHA-256 of a voice message
       */
      voice?: string;
      words?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'cancel_requested';
      reason?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'found_reported';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'end_withdrawn';
      /**
       * events of end_requests
       */
      requests: string[] | null;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'end_declined';
      /**
       * events of end_requests
       */
      requests: string[] | null;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      code: string;
      evidence?: Evidence[] | null;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'resolved';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      words?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'cancelled';
      reason: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'stood_down';
      reason?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'acknowledged';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      words?: string;
    }
  | {
      answers: {
        [k: string]: string;
      };
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'asked';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'returned';
      reason: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'level_changed';
      level: 'village' | 'township' | 'county';
      reason: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      done?: string;
      evidence?: Evidence[] | null;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'feedback';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      words: string;
    }
  | {
      /**
       * a role of the county's own that counts as department_desk
       */
      department: string;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'referred';
      /**
       * it leads from now on; without it, the first department leads
       */
      lead?: boolean;
      reason: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      department: string;
      /**
       * the outcome of the category that the answer proposes
       */
      done?: string;
      evidence?: Evidence[] | null;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'replied';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      step: 'accepted' | 'answered' | 'returned';
      /**
       * the result, or why it is not the department's
       */
      words?: string;
    }
  | {
      due?: string;
      evidence?: Evidence[] | null;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'stepped';
      result?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      step: string;
      words?: string;
    }
  | {
      at: string;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'wished';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      until?: string;
      words?: string;
    }
  | {
      at: string;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'appointed';
      off?: boolean;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      until?: string;
      words?: string;
    }
  | {
      due?: string;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'supervised';
      lifted?: boolean;
      reason: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      evidence?: Evidence[] | null;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'verified';
      passed: boolean;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      words?: string;
    }
  | {
      given_up?: boolean;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'followed_up';
      reached: boolean;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      words?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'call_waived';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'affected';
      party: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'rated';
      party: string;
      satisfaction: 'satisfied' | 'partly' | 'unsatisfied' | 'no_opinion';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      words?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'judged';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'reopened';
      reason: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'archived';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'reopen_asked';
      reason: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'reopen_declined';
      /**
       * the whole group reads it
       */
      reason: string;
      /**
       * reopen_asked.event of the incident
       */
      request: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      into: string;
      kind: 'merged';
      reason?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'unmerged';
      reason: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * an event of the incident's undo
       */
      event: string;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'taken_back';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      /**
       * its kind; the station fills it in
       */
      what?:
        | 'raised'
        | 'receipts'
        | 'handed_over'
        | 'escalated'
        | 'street_found'
        | 'village_found'
        | 'relieved'
        | 'concluded'
        | 'incident_read'
        | 'emergency_called'
        | 'registered'
        | 'graded'
        | 'wave'
        | 'accepted'
        | 'declined'
        | 'travel_chosen'
        | 'en_route'
        | 'on_scene'
        | 'released'
        | 'support_requested'
        | 'support_settled'
        | 'clue'
        | 'card_updated'
        | 'corrected'
        | 'assigned'
        | 'note'
        | 'cancel_requested'
        | 'found_reported'
        | 'end_withdrawn'
        | 'end_declined'
        | 'resolved'
        | 'cancelled'
        | 'stood_down'
        | 'acknowledged'
        | 'asked'
        | 'returned'
        | 'level_changed'
        | 'feedback'
        | 'referred'
        | 'replied'
        | 'stepped'
        | 'wished'
        | 'appointed'
        | 'supervised'
        | 'verified'
        | 'followed_up'
        | 'call_waived'
        | 'affected'
        | 'rated'
        | 'judged'
        | 'reopened'
        | 'archived'
        | 'reopen_asked'
        | 'reopen_declined'
        | 'merged'
        | 'unmerged'
        | 'taken_back'
        | 'confirmed'
        | 'led'
        | 'meeting_set'
        | 'sectors_drawn'
        | 'sector_marked'
        | 'sector_given'
        | 'announced'
        | 'reported_back'
        | 'last_seen'
        | 'way_given'
        | 'struck_out'
        | 'messaged'
        | 'mediator_asked'
        | 'published'
        | 'checked_in'
        | 'transferred'
        | 'briefed'
        | 'taken_on'
        | 'described'
        | 'caller_given';
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'confirmed';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'led';
      /**
       * yourself, or to whom you hand over; absent: nobody leads
       */
      person?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'meeting_set';
      place?: PlaceForm;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * sectors to remove, unless somebody searches or has searched them
       */
      drop?: string[] | null;
      first?: number;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'sectors_drawn';
      /**
       * the likeliest first; each is an encoded polyline with five decimals
       */
      outlines?: string[] | null;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'sector_marked';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      sector: string;
      step: 'taken' | 'left' | 'searched' | 'again';
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'sector_given';
      /**
       * somebody who has accepted the alarm
       */
      person: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      sector: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'announced';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      /**
       * SHA-256 of a voice message
       */
      voice?: string;
      words?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'reported_back';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      /**
       * SHA-256 of a voice message
       */
      voice?: string;
      words?: string;
    }
  | {
      at: string;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'last_seen';
      place?: PlaceForm;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * n, ne, e, se, s, sw, w or nw; absent: not known
       */
      heading?: string;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'way_given';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      /**
       * slow_foot, foot, bicycle, e_trike or car; absent: not known
       */
      travel?: string;
    }
  | {
      /**
       * the event of the sighting
       */
      clue: string;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'struck_out';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      /**
       * the sighting counts again
       */
      undo?: boolean;
    }
  | {
      /**
       * from the reporter: where to visit him
       */
      address?: string;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'messaged';
      /**
       * from the reporter: whether whoever has it in hand may ring the number of caller_given
       */
      may_ring?: boolean;
      /**
       * from a worker: the visit is off
       */
      no_visit?: boolean;
      photo?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      /**
       * from a worker: the merged report whose reporter is meant
       */
      to?: string;
      /**
       * from a worker: when he will come to the reporter's home
       */
      visit?: string;
      /**
       * SHA-256 of a voice message
       */
      voice?: string;
      words?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'mediator_asked';
      /**
       * filled in by the station: the mediators of the village and of its township's posts
       */
      people?: string[] | null;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * to a proposal
       */
      answer?: string;
      /**
       * the outcome of a proposal, with which a station then resolves it
       */
      code?: string;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'published';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      /**
       * when a notice ends
       */
      until?: string;
      /**
       * takes it off the bulletin; stands alone
       */
      withdrawn?: boolean;
      /**
       * a notice, or a proposal as it shall stand in public; without it an answer is for the author alone
       */
      words?: string;
    }
  | {
      /**
       * when you said it, if it may have waited on the phone; it is only shown
       */
      at?: string;
      began?: string;
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'checked_in';
      /**
       * until the next check-in, 0.05 to 720, from when a station has this; 0 ends the timer
       */
      minutes: number;
      /**
       * higher than that of your earlier check-ins; needed only if this station may not know them all
       */
      number?: number;
      person?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'transferred';
      reason?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      to: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'briefed';
      post: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      words: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'taken_on';
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
      taking: string;
      words?: string;
    }
  | {
      /**
       * by public question; replaces earlier answers, an empty one removes the answer
       */
      answers?: {
        [k: string]: string;
      };
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'described';
      /**
       * SHA-256 of a photo; an empty one removes it
       */
      photo?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    }
  | {
      /**
       * client-generated id; a retry with the same id adds no second event
       */
      id?: string;
      kind: 'caller_given';
      name?: string;
      number?: string;
      /**
       * the latest decision on the same field that the client has seen
       */
      saw?: string;
    };
export type PlaceForm = (
  | {
      lat?: never;
    }
  | {
      /**
       * WGS-84 degrees; requires lat
       */
      lon: number;
    }
) &
  (
    | {
        lon?: never;
      }
    | {
        /**
         * WGS-84 degrees; requires lon
         */
        lat: number;
      }
  ) & {
    /**
     * a grid of GET /v1/grids, instead of lon and lat
     */
    grid?: string;
    /**
     * WGS-84 degrees; requires lon
     */
    lat?: number;
    /**
     * WGS-84 degrees; requires lat
     */
    lon?: number;
    /**
     * uncertainty in metres
     */
    radius?: number;
    /**
     * description of the place
     */
    words?: string;
  };
export type ClientFrame = HelloFrame | PositionFrame | DutyFrame | ReceiptFrame | PingFrame;
export type ServerFrame =
  | WelcomeFrame
  | AlarmFrame
  | StoodDownFrame
  | IncidentFrame
  | PatchFrame
  | WithdrawnFrame
  | KeptFrame
  | ReceiptsFrame
  | DeliveryFrame
  | RefusedFrame
  | PositionsFrame
  | BoardFrame
  | ConfigFrame
  | WarningsFrame
  | StationsFrame
  | StationsPatchFrame
  | NewDeviceFrame
  | ErrorFrame
  | PongFrame;

export interface Api {
  [k: string]: never;
}
export interface AccessLineView {
  at: string;
  /**
   * the client's address; of IPv6, its /64 network; or the id of the village's box that passed the line on
   */
  from?: string;
  gained?: string[];
  /**
   * where these people belonged then, which decides who may read the line
   */
  homes?: string[];
  kind:
    | 'sign_in'
    | 'sign_out'
    | 'enrolment'
    | 'credentials'
    | 'invitation'
    | 'export'
    | 'rights'
    | 'settings'
    | 'command'
    | 'log';
  lost?: string[];
  /**
   * counts the lines of one station
   */
  n: number;
  /**
   * how many telephone numbers an answer gave
   */
  numbers?: number;
  /**
   * how many people of the public side it concerns; they are not named
   */
  public?: number;
  /**
   * ok, code_asked after a right password, or the code of the problem
   */
  result: string;
  /**
   * when the first of them happened, the command ran, or it happened at the box
   */
  since?: string;
  /**
   * whose log has the line
   */
  station: string;
  /**
   * the line stands for this many that were not written singly
   */
  times?: number;
  /**
   * the way of signing in, the change, the command, or the id of the API's operation
   */
  what?: string;
  /**
   * who acted, or whose login was tried
   */
  who?: string;
  /**
   * from today's register
   */
  who_name?: string;
  /**
   * the member of the staff whom it concerns, or whoever was invited
   */
  whom?: string;
  whom_name?: string;
}
export interface AccessLogResponse {
  lines: AccessLineView[];
  /**
   * absent on the last page
   */
  next?: string;
  /**
   * every post and centre
   */
  stations: AccessLogSource[];
}
export interface AccessLogSource {
  id: string;
  kind: string;
  name: string;
  /**
   * damaged: some lines are missing; silent: no answer; older: its program keeps no log
   */
  state: 'searched' | 'damaged' | 'silent' | 'older';
}
export interface Point {
  lat: number;
  lon: number;
}
export interface Card {
  do?: string;
  dont?: string;
  photo?: string;
  what: string;
}
export interface Evidence {
  kind: 'words' | 'photo' | 'document' | 'agreement' | 'receipt' | 'voice';
  sha256?: string;
  words?: string;
}
export interface AddKeyRequest {
  /**
   * result of navigator.credentials.create, as JSON
   */
  credential: {
    [k: string]: unknown;
  };
  current_password: string;
  /**
   * client-generated id; a retry with the same id makes no second change
   */
  id?: string;
  /**
   * with a password, if the county demands a second factor: the code from the authenticator app
   */
  otp?: string;
}
export interface AddPersonRequest {
  /**
   * @maxItems 32
   */
  grants: [Grant, ...Grant[]];
  /**
   * the station that the person belongs to
   */
  home: string;
  /**
   * client-generated id; a retry with the same id adds nobody twice
   */
  id?: string;
  /**
   * the home address: a call from the person's phone to a station is then a call for help
   */
  lifeline?: string;
  name: string;
  /**
   * stations with an older version that are gone for good and are not waited for
   *
   * @maxItems 100
   */
  pass_over?: string[];
  phone?: string;
  /**
   * @maxItems 32
   */
  skills?: string[];
}
export interface Grant {
  /**
   * id of an area of the territory; absent: the whole county
   */
  area?: string;
  /**
   * absent: from the beginning
   */
  from?: string;
  role: string;
  /**
   * absent: without end
   */
  until?: string;
}
export interface AlarmFrame {
  /**
   * degrees clockwise from north
   */
  bearing?: number;
  card: Card;
  category: string;
  /**
   * sounds again for people who heard an earlier wave: the search continues, or named, skills or repeat says why
   */
  continues?: boolean;
  description?: Description;
  /**
   * metres from your last known position, or else from your home station
   */
  distance?: number;
  drill: boolean;
  grade: 1 | 2 | 3 | 4;
  incident: string;
  /**
   * the call for support was made by a station, because a check-in timer ran out
   */
  missed?: boolean;
  /**
   * this person is called by name
   */
  named?: boolean;
  place: PlaceForm;
  /**
   * not recorded yet; an incident frame follows when it is
   */
  provisional: boolean;
  /**
   * nobody answered; it sounds again for people who heard it
   */
  repeat?: boolean;
  /**
   * the alarm calls people nearby with one of these skills, including this person
   */
  skills?: string[];
  state?: IncidentFrame;
  /**
   * set for a call for support, which sounds above every alarm
   */
  support?: string;
  type: 'alarm';
  /**
   * 0 for a call for support
   */
  wave: number;
}
export interface Description {
  /**
   * by the category's public questions
   */
  answers: {
    [k: string]: string;
  };
  /**
   * time of the latest change
   */
  at: string;
  /**
   * SHA-256 of a photo: GET /v1/media/{hash}
   */
  photo?: string;
}
export interface IncidentFrame {
  cell: string;
  /**
   * store it, and send it as after in the next hello, at any station; absent if this station does not follow the cell
   */
  cursor?: string;
  incident: Shown;
  type: 'incident';
}
export interface Shown {
  acknowledged?: ShownRef;
  alarm: ShownAlarm;
  answers?: ShownAnswer[];
  appointment?: ShownAppointment;
  assigned?: ShownAssignment[];
  /**
   * somebody works on it, and an assigned person's feedback with an outcome closes it once every station has format 15
   */
  assignee_closes?: boolean;
  called?: EmergencyCalled[];
  caller?: Caller;
  /**
   * follow-up calls in this round that reached nobody
   */
  calls?: number;
  cancel_asked?: ShownRef;
  /**
   * found, mistake, or words
   */
  cancel_reason?: string;
  card: Card;
  category: string;
  /**
   * those of unrated whose verdict was taken back
   */
  ceilings?: ShownCeiling[];
  /**
   * the cell whose record holds it
   */
  cell: string;
  chase?: ShownChase;
  /**
   * while it is open: everybody's with full access, otherwise the viewer's own
   */
  check_ins?: ShownCheckIn[];
  /**
   * people who checked it and may not check it again
   */
  checkers?: string[];
  /**
   * the resolution code proposed by a handler
   */
  claimed?: string;
  /**
   * the clocks that have started
   */
  clocks?: ShownClock[];
  coming: number;
  /**
   * what answers call for, and neither a station nor the desk has done yet
   */
  conclusions?: Conclusion[];
  /**
   * for a reporter, his own; for whoever has it in hand or has full access, one for each report
   */
  conversations?: ShownConversation[];
  /**
   * when the desk last corrected its category or place
   */
  corrected_at?: string;
  /**
   * the event of that correction; unlike its time, it stays the same when it is recorded
   */
  correction?: string;
  /**
   * it is still dangerous there: whoever is not of the police keeps his distance
   */
  danger?: boolean;
  /**
   * the departments that deal with it, in the order in which they were asked
   */
  departments?: ShownReferral[];
  description?: Description;
  drill: boolean;
  earlier?: ShownEarlier;
  /**
   * an end of the alarm was refused: the search continues
   */
  end_refused?: boolean;
  /**
   * while it is open: everybody's with full access, otherwise the viewer's own
   */
  end_requests?: ShownEndRequest[];
  evidence?: Evidence[];
  /**
   * answers that leave it to a police post, also those of merged reports
   */
  for_post?: ShownForPost[];
  /**
   * a reporter or responder says that the person was found; the search goes on until a dispatcher ends it
   */
  found_said?: boolean;
  grade: 1 | 2 | 3 | 4;
  /**
   * people who handled it and may not check it or follow up
   */
  handlers?: string[];
  /**
   * with progress_only: the reporter's PIN unlocks the rest
   */
  has_pin?: boolean;
  held?: Hold;
  id: string;
  /**
   * its own village settles it first; it goes to the township by itself if nobody there takes it
   */
  in_village?: boolean;
  judgement?: ShownJudgement;
  kept_description?: Description;
  /**
   * what the category requires before it can be resolved
   */
  lacks?: string[];
  last_seen?: ShownLastSeen;
  /**
   * by field, the decision that the next one must name in saw
   */
  latest?: {
    [k: string]: string;
  };
  /**
   * who handles it
   */
  level?: 'village' | 'township' | 'county';
  /**
   * event kinds that the viewer may add now; absent for people called to an alarm who have not taken part yet: they may answer it and add clues
   */
  may?: (
    | 'raised'
    | 'receipts'
    | 'handed_over'
    | 'escalated'
    | 'street_found'
    | 'village_found'
    | 'relieved'
    | 'concluded'
    | 'incident_read'
    | 'emergency_called'
    | 'registered'
    | 'graded'
    | 'wave'
    | 'accepted'
    | 'declined'
    | 'travel_chosen'
    | 'en_route'
    | 'on_scene'
    | 'released'
    | 'support_requested'
    | 'support_settled'
    | 'clue'
    | 'card_updated'
    | 'corrected'
    | 'assigned'
    | 'note'
    | 'cancel_requested'
    | 'found_reported'
    | 'end_withdrawn'
    | 'end_declined'
    | 'resolved'
    | 'cancelled'
    | 'stood_down'
    | 'acknowledged'
    | 'asked'
    | 'returned'
    | 'level_changed'
    | 'feedback'
    | 'referred'
    | 'replied'
    | 'stepped'
    | 'wished'
    | 'appointed'
    | 'supervised'
    | 'verified'
    | 'followed_up'
    | 'call_waived'
    | 'affected'
    | 'rated'
    | 'judged'
    | 'reopened'
    | 'archived'
    | 'reopen_asked'
    | 'reopen_declined'
    | 'merged'
    | 'unmerged'
    | 'taken_back'
    | 'confirmed'
    | 'led'
    | 'meeting_set'
    | 'sectors_drawn'
    | 'sector_marked'
    | 'sector_given'
    | 'announced'
    | 'reported_back'
    | 'last_seen'
    | 'way_given'
    | 'struck_out'
    | 'messaged'
    | 'mediator_asked'
    | 'published'
    | 'checked_in'
    | 'transferred'
    | 'briefed'
    | 'taken_on'
    | 'described'
    | 'caller_given'
  )[];
  mediator_asked?: ShownMediatorRequest;
  merged_into?: string;
  mine?: ShownMine;
  moved_from?: PlaceForm;
  /**
   * the cell it is moving to, until the move is complete
   */
  moved_to?: string;
  /**
   * the latest notes that a device, a telephone or a kiosk has added to its open alarm, the oldest first
   */
  news?: ShownWord[];
  note?: string;
  /**
   * by report: how to ring the reporters who agreed to be rung by whoever has it in hand
   */
  numbers?: {
    [k: string]: Caller;
  };
  /**
   * the incident during which it was found
   */
  of?: string;
  /**
   * the viewer's village may settle it: whoever accepts it does the work and says in feedback how it was done
   */
  offered?: boolean;
  on_scene: number;
  outside_number?: string;
  /**
   * parties that may give a verdict besides the reporter
   */
  parties?: string[];
  /**
   * for a department: the reporter's photos
   */
  photos?: string[];
  place: PlaceForm;
  /**
   * the answer to where does not agree with place, or names none that is known; the desk has not decided yet
   */
  place_unsure?: boolean;
  progress?: ShownProgress;
  /**
   * a kiosk found it by its number, which shows only how far the work is
   */
  progress_only?: boolean;
  proposal?: ShownProposal;
  /**
   * something shown is not recorded yet
   */
  provisional: boolean;
  raised_at: string;
  raised_by?: string;
  /**
   * hidden from handlers until they are counted
   */
  ratings?: ShownRating[];
  redo?: ShownRedo;
  reopen_asked?: ShownReopenRequest;
  /**
   * the people counted by coming
   */
  responders?: ShownResponder[];
  /**
   * how often it was reopened
   */
  round?: number;
  /**
   * whatever the rules in force say of its category
   */
  sealed?: boolean;
  /**
   * calls for support for which a device stops sounding
   */
  settled_calls?: string[];
  short?: ShownShort;
  silent?: boolean;
  source?: 'kiosk' | 'patrol' | 'phone' | 'counter' | 'resident' | 'round' | 'silence' | 'input' | 'input_fault';
  station?: string;
  status:
    | 'reported'
    | 'registered'
    | 'graded'
    | 'returned'
    | 'reopened'
    | 'dispatched'
    | 'handling'
    | 'resolved'
    | 'void'
    | 'cancelled'
    | 'merged'
    | 'verified'
    | 'followed_up'
    | 'judged'
    | 'archived';
  /**
   * steps done in this round, in order
   */
  steps?: ShownStep[];
  supervision?: ShownSupervision;
  /**
   * also for the alarm's leader
   */
  support?: ShownSupport[];
  /**
   * more are coming than wanted, and these are not needed: POST /v1/incidents/{id}/surplus sends them home
   */
  surplus?: string[];
  team?: ShownTeam;
  /**
   * what those who work on it said, the oldest first; with full access it is in timeline, and only what was said in merged incidents is here
   */
  thread?: ShownWord[];
  timeline?: ShownLine[];
  /**
   * those of unrated who can be called
   */
  to_call?: string[];
  /**
   * answers to the guided questions, by question
   */
  told?: {
    [k: string]: string;
  };
  /**
   * whose turn in the village it was, and will be if nobody takes it
   */
  turns?: ShownTurn[];
  /**
   * nobody works on it: whoever had it has left, or its department has nobody
   */
  unattended?: 'left' | 'unstaffed';
  /**
   * reported from a resident's phone, and nobody in charge has said yet that it is true
   */
  unconfirmed?: boolean;
  /**
   * what the viewer can take back with taken_back, the latest last
   */
  undo?: ShownUndo[];
  /**
   * something was taken back, and no post or centre has opened or cancelled the incident upon that yet
   */
  undoing?: boolean;
  /**
   * the rows of the open alarm's run card for which too few are coming, with the number missing
   */
  unfilled?: Need[];
  /**
   * parties that have given no verdict yet; from the check until the count, and hidden like ratings
   */
  unrated?: string[];
  /**
   * of an open alarm; taken: a dispatcher has taken it, or police are coming
   */
  uptake?: 'waiting' | 'taken';
  /**
   * of an open incident: place is only its village, since this station does not have the exact one
   */
  village_only?: boolean;
  /**
   * the work has ended, and the viewer may do this next step
   */
  waiting?: 'verify' | 'follow_up' | 'reopen';
  wanted: number;
  waves: ShownWave[];
  wish?: ShownAppointment;
  /**
   * something that the reporter said is lost, and he has not said it again: ask him
   */
  words_lost?: boolean;
}
export interface ShownRef {
  at: string;
  by: string;
  event: string;
  kind:
    | 'raised'
    | 'receipts'
    | 'handed_over'
    | 'escalated'
    | 'street_found'
    | 'village_found'
    | 'relieved'
    | 'concluded'
    | 'incident_read'
    | 'emergency_called'
    | 'registered'
    | 'graded'
    | 'wave'
    | 'accepted'
    | 'declined'
    | 'travel_chosen'
    | 'en_route'
    | 'on_scene'
    | 'released'
    | 'support_requested'
    | 'support_settled'
    | 'clue'
    | 'card_updated'
    | 'corrected'
    | 'assigned'
    | 'note'
    | 'cancel_requested'
    | 'found_reported'
    | 'end_withdrawn'
    | 'end_declined'
    | 'resolved'
    | 'cancelled'
    | 'stood_down'
    | 'acknowledged'
    | 'asked'
    | 'returned'
    | 'level_changed'
    | 'feedback'
    | 'referred'
    | 'replied'
    | 'stepped'
    | 'wished'
    | 'appointed'
    | 'supervised'
    | 'verified'
    | 'followed_up'
    | 'call_waived'
    | 'affected'
    | 'rated'
    | 'judged'
    | 'reopened'
    | 'archived'
    | 'reopen_asked'
    | 'reopen_declined'
    | 'merged'
    | 'unmerged'
    | 'taken_back'
    | 'confirmed'
    | 'led'
    | 'meeting_set'
    | 'sectors_drawn'
    | 'sector_marked'
    | 'sector_given'
    | 'announced'
    | 'reported_back'
    | 'last_seen'
    | 'way_given'
    | 'struck_out'
    | 'messaged'
    | 'mediator_asked'
    | 'published'
    | 'checked_in'
    | 'transferred'
    | 'briefed'
    | 'taken_on'
    | 'described'
    | 'caller_given';
}
export interface ShownAlarm {
  ended_at?: string;
  ended_by_kind?:
    | 'raised'
    | 'receipts'
    | 'handed_over'
    | 'escalated'
    | 'street_found'
    | 'village_found'
    | 'relieved'
    | 'concluded'
    | 'incident_read'
    | 'emergency_called'
    | 'registered'
    | 'graded'
    | 'wave'
    | 'accepted'
    | 'declined'
    | 'travel_chosen'
    | 'en_route'
    | 'on_scene'
    | 'released'
    | 'support_requested'
    | 'support_settled'
    | 'clue'
    | 'card_updated'
    | 'corrected'
    | 'assigned'
    | 'note'
    | 'cancel_requested'
    | 'found_reported'
    | 'end_withdrawn'
    | 'end_declined'
    | 'resolved'
    | 'cancelled'
    | 'stood_down'
    | 'acknowledged'
    | 'asked'
    | 'returned'
    | 'level_changed'
    | 'feedback'
    | 'referred'
    | 'replied'
    | 'stepped'
    | 'wished'
    | 'appointed'
    | 'supervised'
    | 'verified'
    | 'followed_up'
    | 'call_waived'
    | 'affected'
    | 'rated'
    | 'judged'
    | 'reopened'
    | 'archived'
    | 'reopen_asked'
    | 'reopen_declined'
    | 'merged'
    | 'unmerged'
    | 'taken_back'
    | 'confirmed'
    | 'led'
    | 'meeting_set'
    | 'sectors_drawn'
    | 'sector_marked'
    | 'sector_given'
    | 'announced'
    | 'reported_back'
    | 'last_seen'
    | 'way_given'
    | 'struck_out'
    | 'messaged'
    | 'mediator_asked'
    | 'published'
    | 'checked_in'
    | 'transferred'
    | 'briefed'
    | 'taken_on'
    | 'described'
    | 'caller_given';
  open: boolean;
}
export interface ShownAnswer {
  at: string;
  person: string;
  provisional?: boolean;
  reason?: string;
  step: 'accepted' | 'declined' | 'en_route' | 'on_scene' | 'released';
  /**
   * push, sms or call: it was given without a page, by somebody who may know no more than the village
   */
  way?: string;
}
export interface ShownAppointment {
  at: string;
  until?: string;
  words?: string;
}
export interface ShownAssignment {
  at: string;
  by: string;
  /**
   * the person's latest assignment, while it is not answered
   */
  order?: string;
  person: string;
  provisional?: boolean;
  words?: string;
}
export interface EmergencyCalled {
  number?: string;
  service: string;
}
export interface Caller {
  /**
   * known, but not stored at this station
   */
  elsewhere?: boolean;
  /**
   * it was given, and no station has it
   */
  lost?: boolean;
  name?: string;
  number?: string;
}
export interface ShownCeiling {
  party: string;
  satisfaction: 'satisfied' | 'partly' | 'unsatisfied' | 'no_opinion';
}
export interface ShownChase {
  /**
   * when
   */
  at: string;
  /**
   * the clue with that sighting, otherwise the raising event
   */
  event: string;
  from: Point;
  /**
   * minutes for which the person is assumed to have been under way by at; absent after a sighting
   */
  head_start?: number;
  /**
   * where to look first; the ring does not depend on it
   */
  heading?: string;
  marks?: ShownMark[];
  /**
   * metres of the ring at that time; it grows by speed from then on
   */
  radius: number;
  /**
   * no sighting yet: from is where the incident was raised
   */
  raise?: boolean;
  /**
   * metres a second
   */
  speed: number;
  /**
   * sightings that were struck out; they have no marks
   */
  struck?: string[];
  /**
   * travel was reported, and is not the category's default
   */
  told?: boolean;
  towards?: string;
  travel: 'slow_foot' | 'foot' | 'bicycle' | 'e_trike' | 'car';
  /**
   * when the person was last seen, if that sighting has no position and the ring still starts at an earlier one
   */
  unplaced?: string;
  way?: WayGiven;
  /**
   * the reporter saw the person leave
   */
  witnessed?: boolean;
}
export interface ShownMark {
  at: string;
  /**
   * too far from the other sightings to be plausible
   */
  doubtful?: boolean;
  event: string;
  place: Point;
  /**
   * metres; if not seen, the searched radius
   */
  radius?: number;
  seen: boolean;
  /**
   * searched since the last sighting: excluded from the ring, shrinking at speed
   */
  since?: boolean;
}
export interface WayGiven {
  /**
   * n, ne, e, se, s, sw, w or nw; absent: not known
   */
  heading?: string;
  /**
   * slow_foot, foot, bicycle, e_trike or car; absent: not known
   */
  travel?: string;
}
export interface ShownCheckIn {
  /**
   * to which the next check-in goes: this one, or one that was merged into it
   */
  incident: string;
  /**
   * the length of the timer; absent: it has ended
   */
  minutes?: number;
  /**
   * it has run out, and support was called
   */
  missed?: boolean;
  /**
   * with full access: the police must know whom to look for
   */
  name?: string;
  number: number;
  person: string;
  provisional?: boolean;
  /**
   * it was ended, and not by its person
   */
  stopped?: boolean;
  until?: string;
}
export interface ShownClock {
  began: string;
  /**
   * seconds
   */
  limit: number;
  name: 'answer' | 'dispatch' | 'arrive' | 'feedback' | 'department' | 'close' | 'due' | 'verify' | 'follow_up';
  /**
   * absent: still running
   */
  stopped?: string;
}
export interface Conclusion {
  /**
   * somebody is hurt where no volunteer is called: ring 120, and add emergency_called
   */
  ambulance?: boolean;
  answer?: string;
  /**
   * the category that it calls for: confirm it with corrected, or keep the present one with graded
   */
  category?: string;
  /**
   * the grade that it calls for: confirm it, or the present one, with graded
   */
  grade?: 1 | 2 | 3 | 4;
  /**
   * the category that asks the question
   */
  of: string;
  /**
   * a sealed report of something that is over: nobody was called
   */
  over?: boolean;
  place?: PlaceForm;
  question?: string;
  /**
   * the event of the answer
   */
  upon: string;
}
export interface ShownConversation {
  /**
   * where to visit him; never sent back to the reporter, whose screen may be a kiosk
   */
  address?: string;
  /**
   * somebody is to come to his home, and he has not said where that is
   */
  asks_address?: boolean;
  /**
   * it was reported at a kiosk and has no PIN: anybody who knows its number reads the messages there
   */
  at_kiosk?: boolean;
  /**
   * he has agreed to be rung
   */
  may_ring?: boolean;
  /**
   * the oldest first
   */
  messages?: ShownLetter[];
  /**
   * the incident itself, or one that was merged into it
   */
  report: string;
  /**
   * when somebody will come to the reporter's home
   */
  visit?: string;
}
export interface ShownLetter {
  at: string;
  event: string;
  from?: ShownHandler;
  gave_address?: boolean;
  may_ring?: boolean;
  no_visit?: boolean;
  photo?: string;
  provisional?: boolean;
  visit?: string;
  voice?: string;
  words?: string;
}
export interface ShownHandler {
  /**
   * of people in office and mediators
   */
  name?: string;
  role?: string;
}
export interface ShownReferral {
  /**
   * when it was referred
   */
  at: string;
  /**
   * the rules referred it, not a person
   */
  by_rules?: boolean;
  /**
   * the viewer's answer closes the incident, if it has an outcome and all that this requires
   */
  closes?: boolean;
  department: string;
  /**
   * the outcome that its answer proposes
   */
  done?: string;
  /**
   * by when it is to answer; absent once it has
   */
  due?: string;
  evidence?: Evidence[];
  /**
   * its answer counts; the others assist
   */
  leads?: boolean;
  /**
   * the viewer is of this department
   */
  mine?: boolean;
  /**
   * before the incident was opened again
   */
  past?: boolean;
  /**
   * why it was referred; for the desk, departments and whoever referred it
   */
  reason?: string;
  /**
   * absent: it has not reacted yet
   */
  step?: 'accepted' | 'answered' | 'returned';
  /**
   * returned automatically, because nobody of the department can deal with it
   */
  unstaffed?: boolean;
  /**
   * returned automatically, because the category or answer for which the rules referred it was corrected
   */
  withdrawn?: boolean;
  /**
   * what it replied; for the same people
   */
  words?: string;
}
export interface ShownEarlier {
  /**
   * how many of their lines follow the latest merge, receipts not counted
   */
  after_merge?: number;
  /**
   * the lines of these pages that explain the present state, in order: the report, corrections, answers to questions, merges, the latest feedback, the latest proposed outcome, and the reporter's word that he is in danger
   */
  facts?: ShownLine[];
  /**
   * how many contributions in the pages of thread are not the viewer's own
   */
  others?: number;
  /**
   * how many of their lines are notes, clues and feedback that count, by author
   */
  said_by?: {
    [k: string]: number;
  };
  /**
   * the same for thread
   */
  thread?: string[];
  /**
   * the digest of each page before timeline, the oldest first; a page that you hold is right while its digest stands here
   */
  timeline?: string[];
}
export interface ShownLine {
  /**
   * the leader's time; the maker's while provisional
   */
  at: string;
  /**
   * the fields of this kind
   */
  body: {
    [k: string]: unknown;
  };
  /**
   * absent: the station itself
   */
  by?: string;
  event: string;
  /**
   * the cell from which it migrated
   */
  from?: string;
  /**
   * in the cell's record; absent while provisional
   */
  index?: number;
  kind:
    | 'raised'
    | 'receipts'
    | 'handed_over'
    | 'escalated'
    | 'street_found'
    | 'village_found'
    | 'relieved'
    | 'concluded'
    | 'incident_read'
    | 'emergency_called'
    | 'registered'
    | 'graded'
    | 'wave'
    | 'accepted'
    | 'declined'
    | 'travel_chosen'
    | 'en_route'
    | 'on_scene'
    | 'released'
    | 'support_requested'
    | 'support_settled'
    | 'clue'
    | 'card_updated'
    | 'corrected'
    | 'assigned'
    | 'note'
    | 'cancel_requested'
    | 'found_reported'
    | 'end_withdrawn'
    | 'end_declined'
    | 'resolved'
    | 'cancelled'
    | 'stood_down'
    | 'acknowledged'
    | 'asked'
    | 'returned'
    | 'level_changed'
    | 'feedback'
    | 'referred'
    | 'replied'
    | 'stepped'
    | 'wished'
    | 'appointed'
    | 'supervised'
    | 'verified'
    | 'followed_up'
    | 'call_waived'
    | 'affected'
    | 'rated'
    | 'judged'
    | 'reopened'
    | 'archived'
    | 'reopen_asked'
    | 'reopen_declined'
    | 'merged'
    | 'unmerged'
    | 'taken_back'
    | 'confirmed'
    | 'led'
    | 'meeting_set'
    | 'sectors_drawn'
    | 'sector_marked'
    | 'sector_given'
    | 'announced'
    | 'reported_back'
    | 'last_seen'
    | 'way_given'
    | 'struck_out'
    | 'messaged'
    | 'mediator_asked'
    | 'published'
    | 'checked_in'
    | 'transferred'
    | 'briefed'
    | 'taken_on'
    | 'described'
    | 'caller_given';
  lost?: ShownRef;
  /**
   * a call for support that a station made, because a check-in timer ran out
   */
  missed_check_in?: boolean;
  /**
   * for the verdict lacking: what the category requires
   */
  missing?: string[];
  provisional?: boolean;
  station: string;
  /**
   * by the maker's clock; the same as at if that cannot be true
   */
  told_at: string;
  /**
   * undone: it was accepted, and taken back since
   */
  verdict: string;
}
export interface ShownEndRequest {
  /**
   * with full access; of a responder's find, for the leader too
   */
  by?: string;
  /**
   * the sighting that its maker sent with a find; only beside by
   */
  clue?: string;
  /**
   * the desk has answered that the work goes on
   */
  declined?: boolean;
  event: string;
  /**
   * a responder said it, not a reporter
   */
  field?: boolean;
  found?: boolean;
}
export interface ShownForPost {
  answer: string;
  /**
   * of the report that gave the answer
   */
  category: string;
  question: string;
}
export interface Hold {
  alarm?: boolean;
  /**
   * unanswered assignments, which do not sound; without full access only the viewer's
   */
  orders?: string[];
  /**
   * calls for support; with full access
   */
  support?: number;
  /**
   * check-in timers; with full access
   */
  timers?: number;
  /**
   * those that wait; a device that heard one before the restore silences it
   */
  waves?: number[];
}
export interface ShownJudgement {
  at: string;
  no_opinion: number;
  partly: number;
  round: number;
  satisfied: number;
  unsatisfied: number;
}
export interface ShownLastSeen {
  at: string;
  /**
   * the ring starts here while it is the chase's event too
   */
  event: string;
  place?: PlaceForm;
}
export interface ShownMediatorRequest {
  at: string;
  /**
   * when it goes to the township if none joins
   */
  until?: string;
}
export interface ShownMine {
  /**
   * the viewer was assigned after the alarm had ended, and is still expected
   */
  after_alarm?: boolean;
  appointment?: ShownAppointment;
  assigned?: boolean;
  at?: string;
  /**
   * if the viewer raised it: calls to 110 and other services
   */
  called?: EmergencyCalled[];
  /**
   * if the viewer asked to cancel it: found, mistake, or words
   */
  cancel_reason?: string;
  /**
   * the departments that the viewer asked have answered: his feedback with an outcome closes the incident
   */
  closes?: boolean;
  /**
   * the viewer's own arrival, as in responders
   */
  due?: string;
  helps?: ShownSupport;
  /**
   * the words of the viewer's latest assignment, if the viewer may read the report
   */
  instructions?: string;
  /**
   * the incident it was merged into
   */
  merged_into?: string;
  /**
   * the report, for whoever wrote it and for handlers of everyday incidents
   */
  note?: string;
  /**
   * the assignment that the viewer has not answered; step is then from before it
   */
  order?: string;
  /**
   * if the viewer raised the alarm: a resolution code that the public may know, or found; if his department asked for the work: its code
   */
  outcome?: string;
  /**
   * the roles in which turns do not ask the viewer, since the grid or village is not his own
   */
  passed_over?: string[];
  /**
   * those that the viewer added
   */
  photos?: string[];
  raised?: boolean;
  /**
   * the viewer raised it and has given a verdict
   */
  rated?: boolean;
  /**
   * the verdict that the reporter took back: a new one cannot be higher
   */
  rated_before?: 'satisfied' | 'partly' | 'unsatisfied' | 'no_opinion';
  reason?: string;
  /**
   * the schedule of rounds assigned the viewer, not a person
   */
  routine?: boolean;
  /**
   * for police: by then all who called for support had said that they are fine
   */
  said_fine?: string;
  /**
   * something that the viewer said as its reporter is lost
   */
  say_again?: boolean;
  /**
   * the latest that the viewer reported in a search
   */
  sightings?: ShownOwnSighting[];
  step?: 'accepted' | 'declined' | 'en_route' | 'on_scene' | 'released';
  /**
   * the viewer is an informant of the street that turns name
   */
  street?: boolean;
  /**
   * the viewer's own calls for support
   */
  support?: ShownSupport[];
  /**
   * the travel that due counts with
   */
  travel?: 'foot' | 'e_trike' | 'car';
  /**
   * voice messages that the viewer added
   */
  voices?: string[];
  wish?: ShownAppointment;
}
export interface ShownSupport {
  at: string;
  by: string;
  event: string;
  /**
   * when the person said that he is fine, or the call was settled
   */
  fine?: string;
  /**
   * a station made it, because a check-in timer ran out
   */
  missed?: boolean;
  /**
   * the caller's; with full access and for the alarm's leader, while the call is open
   */
  name?: string;
  /**
   * like name, but only for the desk and the police, at a station that has the number
   */
  phone?: string;
  place?: PlaceForm;
  provisional?: boolean;
  /**
   * who has said that he comes to this call
   */
  responders?: ShownResponder[];
  /**
   * whom the desk sent to this call; with full access
   */
  sent?: string[];
  /**
   * the caller or a dispatcher
   */
  settled_by?: string;
  words?: string;
}
export interface ShownResponder {
  /**
   * estimated arrival; absent: on scene, not set off yet, searching a sector, or without a fresh and exact position
   */
  due?: string;
  /**
   * the person leads the alarm
   */
  leads?: boolean;
  /**
   * of people in office; of everybody with full access, and for the leader
   */
  name?: string;
  /**
   * with full access, and for the leader
   */
  person?: string;
  /**
   * the role in which they come
   */
  role?: string;
  /**
   * the person holds a sector, and is therefore not on the way to the incident's place
   */
  searches?: boolean;
  step: 'accepted' | 'en_route' | 'on_scene';
  /**
   * the travel that due counts with; with full access, and for the leader
   */
  travel?: 'foot' | 'e_trike' | 'car';
}
export interface ShownOwnSighting {
  at: string;
  event: string;
}
export interface ShownWord {
  at: string;
  /**
   * the fields of this kind
   */
  body: {
    [k: string]: unknown;
  };
  event: string;
  kind: 'note' | 'clue' | 'feedback';
  /**
   * the report in which it was said, if that was merged into this one
   */
  merged?: string;
  /**
   * of people in office
   */
  name?: string;
  /**
   * the viewer's own
   */
  own?: boolean;
  provisional?: boolean;
  /**
   * the role in which they work on it; absent for whoever raised the incident
   */
  role?: string;
}
export interface ShownProgress {
  /**
   * a mediator was asked to join, and none has yet
   */
  mediator_asked?: boolean;
  /**
   * the code with which it was resolved
   */
  outcome?: string;
  /**
   * it was opened again, and is not over yet
   */
  reopened?: boolean;
  /**
   * it was the village's and is a higher level's now, or it was handed back to the desk
   */
  township?: boolean;
  /**
   * the village's own people are to settle it
   */
  village?: boolean;
  /**
   * who has it in hand, the latest first
   */
  with?: ShownHandler[];
  /**
   * the outcome rests on a signed agreement
   */
  written?: boolean;
}
export interface ShownProposal {
  answer?: string;
  /**
   * when it was answered
   */
  at?: string;
  code?: string;
  /**
   * by when it is to be answered
   */
  due?: string;
  /**
   * for those who work on it: authors of merged proposals, who get the same answer
   */
  others?: number;
  /**
   * it cannot be released: its answer is for the author alone
   */
  private?: boolean;
  withdrawn?: boolean;
  /**
   * the wording that was released to the bulletin; absent: none was, or it was withdrawn
   */
  words?: string;
}
export interface ShownRating {
  at: string;
  party: string;
  satisfaction: 'satisfied' | 'partly' | 'unsatisfied' | 'no_opinion';
  words?: string;
}
export interface ShownRedo {
  /**
   * a failed check, the count of verdicts, or a desk's decision
   */
  after: 'verified' | 'judged' | 'reopened';
  /**
   * what the check found, or the note that the desk wrote next
   */
  words?: string;
}
export interface ShownReopenRequest {
  at: string;
  by: string;
  event: string;
  reason: string;
}
export interface ShownShort {
  /**
   * the level that it was escalated to
   */
  level?: 'township' | 'county';
  since: string;
  steps: number;
}
export interface ShownStep {
  at: string;
  by?: string;
  due?: string;
  evidence?: Evidence[];
  provisional?: boolean;
  result?: string;
  step: string;
  words?: string;
}
export interface ShownSupervision {
  at: string;
  /**
   * absent: automatic
   */
  by?: string;
  due?: string;
  reason: string;
}
export interface ShownTeam {
  /**
   * the oldest first; at least the latest 100 announcements, 100 reports and 100 sightings, and who confirmed the latest announcement
   */
  channel?: ShownMessage[];
  /**
   * how many sectors there are
   */
  drawn?: number;
  /**
   * how many of them need somebody
   */
  free?: number;
  /**
   * unless whole: the name of the sector that the viewer is asked to search
   */
  given?: string;
  leader?: ShownLeader;
  meeting?: ShownMeeting;
  /**
   * the decision that the next led must name in saw
   */
  saw: string;
  /**
   * how many of them were searched
   */
  searched?: number;
  /**
   * in the order in which they were drawn; unless whole, the viewer's own only
   */
  sectors?: ShownSector[];
  /**
   * the viewer sees all sectors, reports and sightings: he leads, or has full access
   */
  whole?: boolean;
}
export interface ShownMessage {
  at: string;
  /**
   * empty for a sighting whose maker is not named
   */
  by: string;
  event: string;
  /**
   * clue: a sighting, only if the team is shown whole
   */
  kind: 'announced' | 'reported_back' | 'clue';
  name?: string;
  /**
   * SHA-256 of a sighting's photo
   */
  photo?: string;
  place?: PlaceForm;
  provisional?: boolean;
  role?: string;
  /**
   * of a sighting
   */
  seen_at?: string;
  /**
   * SHA-256 of a voice message: GET /v1/media/{hash}
   */
  voice?: string;
  words?: string;
}
export interface ShownLeader {
  name?: string;
  person: string;
  role?: string;
}
export interface ShownMeeting {
  /**
   * when it was set
   */
  at: string;
  place: PlaceForm;
}
export interface ShownSector {
  /**
   * who was asked to search it, while it is free
   */
  given_to?: string;
  id: string;
  /**
   * its number; with a letter if both halves of a split county gave that number
   */
  name: string;
  /**
   * an encoded polyline with five decimals
   */
  outline: string;
  /**
   * somebody has searched it and found nobody
   */
  searched?: boolean;
  /**
   * when that was last reported
   */
  searched_at?: string;
  /**
   * who search it now; unless the team is shown whole, the viewer only
   */
  searchers?: string[];
}
export interface ShownTurn {
  /**
   * from when on they are asked
   */
  at: string;
  /**
   * the village was told then; every other turn follows one in which nobody took it
   */
  first?: boolean;
  /**
   * who they are; with full access only
   */
  informants?: string[];
  /**
   * the mediator whom the reporter chose, who is asked alone
   */
  person?: string;
  roles: string[];
  /**
   * name of the street whose informants are asked; other informants are not
   */
  street?: string;
}
export interface ShownUndo {
  /**
   * the department, the person, the outcome or the verdict
   */
  about?: string;
  /**
   * for desks: who was on the way, and is asked again unless he has gone to another alarm
   */
  asks?: string[];
  /**
   * name it in taken_back
   */
  event: string;
  kind:
    | 'raised'
    | 'referred'
    | 'assigned'
    | 'feedback'
    | 'replied'
    | 'resolved'
    | 'cancelled'
    | 'registered'
    | 'stood_down'
    | 'rated';
  /**
   * the alarm will sound again, so many metres around
   */
  ring?: number;
  until: string;
}
export interface Need {
  n: number;
  roles?: string[];
  skills?: string[];
}
export interface ShownWave {
  around?: Point;
  at: string;
  continues?: boolean;
  /**
   * it called people by name
   */
  named?: boolean;
  number: number;
  provisional?: boolean;
  /**
   * it sounded again for people who had not answered
   */
  repeat?: boolean;
  /**
   * metres
   */
  ring: number;
  /**
   * it called only people with one of these skills
   */
  skills?: string[];
  wide?: boolean;
}
export interface AllSimilarResponse {
  /**
   * by open incident, those that were merged into it, also through others
   */
  merged?: {
    [k: string]: string[] | null;
  };
  /**
   * by incident; those without possible duplicates are absent
   */
  similar: {
    [k: string]: SimilarIncident[] | null;
  };
}
export interface SimilarIncident {
  /**
   * seconds between the two reports
   */
  apart: number;
  category: string;
  /**
   * if it is another cell, transfer the incident before merging
   */
  cell: string;
  incident: string;
  /**
   * distance between the two places
   */
  metres: number;
  /**
   * the number on receipts
   */
  number: string;
  /**
   * combined uncertainty of the two places in metres
   */
  unsure: number;
}
export interface AreasResponse {
  areas: NamedArea[];
  /**
   * the villages in which the caller works; her small matters belong to the first
   */
  own?: string[];
  /**
   * of the territory
   */
  version: number;
}
export interface NamedArea {
  /**
   * it has an outline, or a centre and a radius
   */
  border?: boolean;
  id: string;
  /**
   * village also for one that the territory keeps as a grid
   */
  kind: 'county' | 'township' | 'village' | 'grid' | 'street';
  /**
   * a street's is without that of its village
   */
  name: string;
  parent?: string;
  place?: Point;
  /**
   * a village's entries in the list of stations, with or without a box
   */
  stations?: string[];
}
export interface AskReopenRequest {
  /**
   * client-generated id; a retry with the same id adds no second event
   */
  id: string;
  kind: 'reopen_asked';
  reason: string;
}
export interface BeginKeyRequest {
  login: string;
}
export interface BellSteps {
  /**
   * as sms, and no_answer; sent: somebody or a mailbox picked up. By a SIP line also ringing, busy, wrong_number, stopped, hung_up, heard_out or key_pressed
   */
  call?: string;
  /**
   * sent, quiet_hours or day_off
   */
  push?: string;
  /**
   * sent, waiting, quiet_hours, day_off, no_number, landline, not_nearest, budget, share, alike, costly, card_limit, enough, carrier_failed, or unknown: the sending station fell silent
   */
  sms?: string;
  /**
   * as sms
   */
  webhook?: string;
}
export interface BellView {
  addresses: PushAddressView[];
  /**
   * this station takes changes: it is a police post or centre
   */
  changeable: boolean;
  /**
   * the register has a telephone number for texts and calls
   */
  has_number: boolean;
  /**
   * the home address, if a call from the person's number is a call for help
   */
  lifeline?: string;
  /**
   * an app is subscribed to one of the addresses at this station
   */
  listening: boolean;
  rest: RestView;
  /**
   * why the telephone is not rung now; empty also during a shift of the roster
   */
  resting: '' | 'quiet_hours' | 'day_off';
}
export interface PushAddressView {
  /**
   * ending this device ends the address
   */
  device: string;
  /**
   * his name, if this station holds it
   */
  made_by?: string;
  /**
   * another device of the person made or confirmed it, and it is newer than the one that asks
   */
  newer?: boolean;
  since: string;
  /**
   * the device that sent this request
   */
  this?: boolean;
  /**
   * somebody made it for the person, and it ends with his right unless she confirms it
   */
  unconfirmed?: boolean;
}
export interface RestView {
  /**
   * every day is a day off until then
   */
  away_until?: string;
  /**
   * every week: 0 is Sunday, 6 is Saturday
   */
  days_off?: number[];
  /**
   * such as 22:00; absent: no quiet hours
   */
  quiet_from?: string;
  /**
   * such as 06:00
   */
  quiet_until?: string;
}
export interface BoardFrame {
  desks: ShownDesk[];
  type: 'board';
  units: Unit[];
}
export interface ShownDesk {
  held?: ShownRef;
  incoming?: ShownRef;
  /**
   * who is on duty now according to the roster
   */
  on: ShownSlot[];
  post: string;
  /**
   * note given at the last hand-over
   */
  words?: string;
}
export interface ShownSlot {
  duty: 'dispatcher' | 'duty_officer' | 'patrol';
  from: string;
  person: string;
  post: string;
  until: string;
}
export interface Unit {
  /**
   * the open incident the person works on
   */
  incident?: string;
  /**
   * connected and on duty
   */
  linked: boolean;
  person: string;
  /**
   * the person's home station
   */
  post: string;
  state: 'free' | 'out' | 'on_scene' | 'off';
}
export interface BoardMonth {
  from: string;
  /**
   * the last day that is counted
   */
  until: string;
}
export interface BoardRow {
  /**
   * incidents in each month, rounded down to a multiple of five; 0: fewer than five, perhaps none
   */
  at_least: number[];
  /**
   * empty: incidents at places in no township
   */
  township: string;
}
export interface BoxLog {
  /**
   * since its start, the oldest first
   */
  lines: BoxLogLine[];
}
export interface BoxLogLine {
  /**
   * by that station's own clock
   */
  at: string;
  level: string;
  text: string;
}
export interface BoxRestart {
  /**
   * false: it had been done already
   */
  restarting: boolean;
  /**
   * the run that answered; a restart is over when the status has another
   */
  run: string;
}
export interface BoxStatus {
  /**
   * it has a part in an open alarm, which a restart would interrupt there
   */
  alarm: boolean;
  loudspeaker: DeviceSetting;
  modem: DeviceSetting;
  /**
   * what is open there, for whoever is about to restart it
   */
  open?: Text[];
  /**
   * it can restart its whole machine
   */
  reboots?: boolean;
  report: StationReport;
  /**
   * differs after every start of the station
   */
  run: string;
  troubles: Trouble[];
  /**
   * seconds since that start
   */
  uptime: number;
  /**
   * the texts of its troubles; an older station lists further problems here
   */
  warnings: Text[];
}
export interface DeviceSetting {
  choices: DeviceChoice[];
  /**
   * the id of a choice; empty: written by hand in station.yaml
   */
  chosen: string;
}
export interface DeviceChoice {
  /**
   * none, auto (modem), default (loudspeaker), or the station's name for a port or sound card
   */
  id: string;
  name: Text;
}
export interface Text {
  en: string;
  zh: string;
}
export interface StationReport {
  /**
   * it has a backup folder
   */
  backs_up?: boolean;
  /**
   * entries behind its cell's record
   */
  behind: number;
  /**
   * when the first of its certificates ends
   */
  certificate_until?: string;
  /**
   * seconds by which its clock differs from the time that the stations agree on
   */
  clock_skew: number;
  /**
   * bytes
   */
  disk_free: number;
  disk_level: 'roomy' | 'low' | 'shed' | 'yielding';
  /**
   * off: station.yaml says that it has none; none: no kiosk has shown up
   */
  kiosk: 'off' | 'none' | 'audible' | 'mute' | 'down';
  /**
   * when the newest checked backup in that folder was made
   */
  last_backup?: string;
  line?: LineReport;
  loudspeaker: 'none' | 'starting' | 'works' | 'fails';
  /**
   * heap bytes of the process
   */
  memory: number;
  modem: 'none' | 'starting' | 'works' | 'fails';
  /**
   * absent: it has no modem, or its program is too old to tell and to test the modem
   */
  modem_speaks?: boolean;
  /**
   * open incidents
   */
  open: number;
  /**
   * events that wait to be recorded
   */
  pending: number;
  /**
   * connected pages
   */
  screens: number;
  /**
   * the same for the month before
   */
  traffic_last_month?: number;
  /**
   * bytes to and from other stations in this calendar month, headers included; absent: it has reported none
   */
  traffic_this_month?: number;
  /**
   * empty: the program was built without one
   */
  version: string;
}
export interface LineReport {
  /**
   * calls left in the day's budget
   */
  left_today: number;
  /**
   * how many calls it can make at once
   */
  lines: number;
  /**
   * with fails, the station's troubles say why
   */
  state: 'starting' | 'works' | 'fails';
}
export interface Trouble {
  code: string;
  text: Text;
}
export interface BrokerLogin {
  password: string;
  /**
   * empty: none
   */
  user: string;
}
export interface Bulletin {
  /**
   * seconds within which a new proposal is to be answered; absent: nothing is promised
   */
  answer_within?: number;
  /**
   * the latest first
   */
  notices: BulletinItem[];
  /**
   * those that were answered in public, the latest first
   */
  proposals: BulletinItem[];
  village: string;
  /**
   * with manage: where the asker may post notices at this station
   */
  villages?: BulletinVillage[];
}
export interface BulletinItem {
  answer?: string;
  /**
   * when it was posted or answered
   */
  at: string;
  /**
   * the outcome of a proposal
   */
  code?: string;
  /**
   * with manage, and only for those who may withdraw it
   */
  id?: string;
  until: string;
  words: string;
}
export interface BulletinVillage {
  id: string;
  name: string;
}
export interface CallerGiven {
  name?: string;
  number?: string;
}
export interface CandidateView {
  /**
   * of the position, in metres; absent: not given
   */
  accuracy?: number;
  /**
   * no page is known to be open, but the telephone can be rung now: counts as reachable, after those who are connected
   */
  bell?: boolean;
  /**
   * the travel that minutes count with
   */
  by?: 'ride' | 'drive';
  /**
   * the person set the position on the map
   */
  by_hand?: boolean;
  /**
   * fills a gap of the run card
   */
  fills?: boolean;
  /**
   * from the position or, without seen, from the home station
   */
  metres?: number;
  /**
   * travel time; absent: no fresh and exact position is known
   */
  minutes?: number;
  name: string;
  person: string;
  /**
   * with unreachable: the telephone is not rung, for quiet hours or a day off
   */
  resting?: boolean;
  /**
   * minutes and metres are by road; otherwise estimated from the straight line
   */
  road?: boolean;
  roles: string[];
  /**
   * time of the position used; absent: the home station is used
   */
  seen?: string;
  skills?: string[];
  /**
   * can be reached by text message
   */
  text?: boolean;
  /**
   * with unreachable: a device may be connected, but stations do not say so of volunteers until an alarm reaches them
   */
  untold?: boolean;
  /**
   * why others come first; absent: available and reachable
   */
  why?: 'unreachable' | 'off_duty' | 'busy' | 'declined' | 'not_allowed';
}
export interface CandidatesResponse {
  coming: number;
  /**
   * at the stations that text or call for the incident; only a post or centre knows those of others
   */
  costs?: Cost[];
  /**
   * unfilled rows of the run card, with the number missing
   */
  lacks: Need[];
  /**
   * those of lacks for which nobody in reach is free
   */
  out_of_reach?: Need[];
  people: CandidateView[];
  wanted: number;
}
export interface Cost {
  /**
   * how many more of those are sent before a dispatcher must go on
   */
  allowed: number;
  /**
   * some wait for that now
   */
  held?: boolean;
  /**
   * of today's budget
   */
  left: number;
  /**
   * today, on calling again and on calls beyond a wave's first 30
   */
  spent: number;
  station: string;
  /**
   * call is the modem's
   */
  way: 'sms' | 'call' | 'line';
}
export interface CardText {
  do?: string;
  dont?: string;
  what: string;
}
export interface CategoryView {
  /**
   * whether incidents of the category sound an alarm
   */
  alarm: boolean;
  /**
   * guided questions
   */
  asks?: Question[];
  /**
   * residents can book it at a kiosk, with a requested time
   */
  books?: boolean;
  card: CardText;
  card_en: CardText;
  /**
   * allowed outcomes; absent: any
   */
  codes?: Outcome[];
  /**
   * evidence required to resolve it
   */
  evidence?: ('words' | 'photo' | 'document' | 'agreement' | 'receipt' | 'voice')[];
  /**
   * oldest first; what an incident stored at some time is named by the first that lasted beyond that time and has it, or else by the rows in force
   */
  former?: FormerWording[];
  grade: 1 | 2 | 3 | 4;
  /**
   * roles, besides dispatchers, that may report, do the steps and return it; absent: all that the moves allow
   */
  handles?: string[];
  id: string;
  /**
   * level that handles it
   */
  level: 'village' | 'township' | 'county';
  name: Text;
  /**
   * kinds of landmark that its incidents show; see GET /v1/incidents/{id}/nearby
   */
  nearby?: ('hydrant' | 'pond' | 'aed')[];
  /**
   * run card: the people needed, by grade
   */
  needs?: {
    [k: string]: Need[] | null;
  };
  /**
   * position among a kiosk's buttons; 0: not on the first page
   */
  order: number;
  /**
   * calls only police and dispatchers, until a dispatcher widens the alarm
   */
  police_only: boolean;
  /**
   * what answers make of an incident; a report that comes with them is raised so
   */
  raises?: Raise[];
  /**
   * what goes to a department by itself; the first row that fits counts
   */
  refers?: RouteView[];
  /**
   * roles that review it in their own village; see GET /v1/reviews
   */
  reviewed_by?: string[];
  /**
   * radius in metres of waves 1, 2, 3 …
   */
  rings: number[];
  sealed: boolean;
  /**
   * somebody is looked for: its incidents have a chase and take last_seen
   */
  search?: boolean;
  /**
   * a person needs one of these roles to be assigned
   */
  sends: string[];
  /**
   * steps of the work
   */
  steps?: StepRow[];
  /**
   * the informants of the street that a place names are asked first
   */
  streets?: boolean;
  /**
   * a communication test: always a drill, raised by dispatchers, closed automatically
   */
  test?: boolean;
  /**
   * people of its own village read what was reported and may settle it, unless an answer in post leaves it to a police post
   */
  village?: boolean;
  /**
   * with village: the roles that may settle it
   */
  villagers?: string[];
  wakes: string[];
  /**
   * number of responders wanted
   */
  wanted: number;
}
export interface Question {
  choices?: Coded[];
  /**
   * the answer is the id of somebody of GET /v1/mediators, who is asked first
   */
  chooses?: string;
  id: string;
  name: Text;
  /**
   * choices after which the village is not told: a police post deals with it
   */
  post?: string[];
  /**
   * people called to the alarm see the answer while it is open; it is not part of the record
   */
  public?: boolean;
}
export interface Coded {
  id: string;
  name: Text;
}
export interface Outcome {
  id: string;
  name: Text;
  needs?: string[];
}
export interface FormerWording {
  asks?: Question[];
  codes?: Outcome[];
  steps?: StepRow[];
  until: string;
}
export interface StepRow {
  after?: string;
  by?: string[];
  dated?: boolean;
  evidence?: ('words' | 'photo' | 'document' | 'agreement' | 'receipt' | 'voice')[];
  id: string;
  name: Text;
  needed?: boolean;
  passes?: string[];
  results?: Coded[];
}
export interface Raise {
  answer: string;
  category?: string;
  grade?: 1 | 2 | 3 | 4;
  question: string;
}
export interface RouteView {
  answer?: string;
  instructions?: string;
  /**
   * with answer; absent: every incident of the category
   */
  question?: string;
  to: string;
}
export interface CellView {
  cell: string;
  /**
   * how many times the directory changed the cell
   */
  epoch: number;
  /**
   * whether this station follows the cell's record
   */
  followed: boolean;
  /**
   * the home cell: every station follows it, and its record holds the directory
   */
  home: boolean;
  /**
   * the cell that this one was merged into
   */
  merged_into?: string;
  /**
   * stations assigned to the cell, as far as this station knows
   */
  stations: string[];
  townships: string[];
  /**
   * configured number of voters; absent: chosen by the number of stations
   */
  voters?: number;
}
export interface CellVotes {
  /**
   * those that are up and could be named
   */
  boxes: string[];
  cell: string;
  /**
   * how many more must be up and allowed to vote, for three
   */
  lacks: number;
  /**
   * one more is ready to replace a voter, or is about to
   */
  spare: boolean;
  voters: string[];
}
export interface CellsResponse {
  cells: CellView[];
}
export interface ChangeAreaRequest {
  /**
   * accepts what the change takes away, which 409 takes_away lists
   */
  accept?: boolean;
  /**
   * id of the grid or street to rename or remove; absent: a new one
   */
  area?: string;
  /**
   * client-generated id; a retry with the same id makes no second change
   */
  id?: string;
  /**
   * of a new one
   */
  kind?: 'grid' | 'street';
  name?: string;
  /**
   * id of the village or grid in which a new one lies
   */
  parent?: string;
  remove?: boolean;
  /**
   * of the territory that was shown; if another is in force, the answer is 409
   */
  version: number;
}
export interface ChangeCellRequest {
  /**
   * a new name, or a cell of GET /v1/cells
   */
  cell: string;
  /**
   * stations that start the record of a new cell; absent: the most stable ones
   */
  founders?:
    | []
    | [string]
    | [string, string]
    | [string, string, string]
    | [string, string, string, string]
    | [string, string, string, string, string]
    | [string, string, string, string, string, string]
    | [string, string, string, string, string, string, string];
  /**
   * client-generated id; a retry with the same id makes no second change
   */
  id?: string;
  /**
   * @maxItems 400
   */
  stations?: string[];
  /**
   * @maxItems 400
   */
  townships?: string[];
  voters?: number;
}
export interface ChangePeopleRequest {
  /**
   * client-generated id; a retry with the same id adds nobody twice
   */
  id?: string;
  /**
   * stations with an older version that are gone for good and are not waited for
   *
   * @maxItems 100
   */
  pass_over?: string[];
  /**
   * @maxItems 5000
   */
  people: [PersonForm, ...PersonForm[]];
}
export interface PersonForm {
  /**
   * replaces all grants, and restores ended ones
   *
   * @maxItems 32
   */
  grants?: Grant[];
  name?: string;
  /**
   * absent: a new person
   */
  person?: string;
  phone?: string;
  /**
   * @maxItems 32
   */
  skills?: string[];
}
export interface ChangePersonRequest {
  /**
   * required to change your own login or password, or with drop_keys
   */
  current_password?: string;
  /**
   * removes all security keys of the person
   */
  drop_keys?: boolean;
  /**
   * replaces all grants, and restores ended ones
   *
   * @maxItems 32
   */
  grants?: Grant[];
  /**
   * moves the person to another station
   */
  home?: string;
  /**
   * client-generated id; a retry with the same id makes no second change
   */
  id?: string;
  /**
   * the home address: a call from the person's phone to a station is then a call for help; empty ends that
   */
  lifeline?: string;
  login?: string;
  name?: string;
  /**
   * with a password, if the county demands a second factor: the code from the authenticator app
   */
  otp?: string;
  /**
   * stations with an older version that are gone for good and are not waited for
   *
   * @maxItems 100
   */
  pass_over?: string[];
  /**
   * a new password; only for yourself, admins send an invitation instead
   */
  password?: string;
  phone?: string;
  /**
   * deletes the person from the register; name and phone are erased at all stations
   */
  remove?: boolean;
  /**
   * @maxItems 32
   */
  skills?: string[];
  /**
   * the person's version when the form was opened; if it is no longer, the answer is 409 person_changed
   */
  version?: string;
}
export interface ChangeStationRequest {
  /**
   * accepts what the change takes away: confirm of the answer that listed it
   */
  confirm?: string;
  /**
   * where place came from: wgs84, gcj02 (Amap, Tencent) or bd09 (Baidu); required with place
   */
  datum?: string;
  do: 'add' | 'correct' | 'remove';
  /**
   * client-generated id; a retry with the same id makes no second change
   */
  id?: string;
  /**
   * for a new one, by default what its name suggests
   */
  kind?: string;
  name?: string;
  /**
   * longitude and latitude, in degrees or in degrees, minutes and seconds
   */
  place?: string;
  /**
   * a new one gets an id if this is absent
   */
  station?: string;
  township?: string;
  was?: ListedStation;
}
export interface ListedStation {
  cell?: string;
  id: string;
  kind: string;
  name: string;
  place?: Point;
  township?: string;
}
export interface ChaseResponse {
  /**
   * names of the nearest places in the reported direction that are within the search area already
   */
  ahead?: string[];
  chase: ShownChase;
  /**
   * number of stations and grids already within the search area
   */
  inside: number;
  /**
   * those in the reported direction first, then those to the side, each by time; none that lie behind
   */
  next: ChaseSpot[];
  /**
   * the time that this answer applies to
   */
  now: string;
  /**
   * current radius of the search area in metres, around chase.from
   */
  ring: number;
}
export interface ChaseSpot {
  /**
   * when the search area reaches it
   */
  at: string;
  kind: 'station' | 'grid';
  /**
   * lies in the direction of the latest sighting
   */
  likely?: boolean;
  name: string;
  place: Point;
  /**
   * seconds from now
   */
  seconds: number;
}
export interface CheckConfigRequest {
  text: string;
}
export interface HelloFrame {
  /**
   * per cell, the cursor of the last incident frame received
   */
  after?: {
    [k: string]: string;
  };
  /**
   * a stable id of this device, the same at every station
   */
  device: string;
  /**
   * on duty or willing to be called; default: true
   */
  duty?: boolean;
  /**
   * alarms that this device has sounded and not forgotten
   *
   * @maxItems 1000
   */
  heard?: HeardWave[];
  position?: PointForm;
  /**
   * open incidents that the page shows: those that were hidden meanwhile are withdrawn. Stations before format 14 refuse this field
   *
   * @maxItems 500
   */
  shows?: string[];
  /**
   * unless the upgrade request had a bearer token or cookie
   */
  token?: string;
  type: 'hello';
}
export interface HeardWave {
  incident: string;
  support?: string;
  wave?: number;
}
export interface PointForm {
  lat: number | null;
  lon: number | null;
}
export interface PositionFrame {
  /**
   * metres, as the device reports it
   */
  accuracy?: number;
  /**
   * seconds since the person was known to be there; repeat a position that still holds every 20 seconds
   */
  age?: number;
  /**
   * the person set it on the map
   */
  by_hand?: boolean;
  place: PointForm;
  type: 'position';
}
export interface DutyFrame {
  duty: boolean | null;
  type: 'duty';
}
export interface ReceiptFrame {
  incident: string;
  /**
   * released: the device stopped sounding after stood_down
   */
  state: 'reached' | 'opened' | 'released';
  support?: string;
  type: 'receipt';
  /**
   * 0 or absent with support
   */
  wave?: number;
}
export interface PingFrame {
  type: 'ping';
}
export interface ConfigFrame {
  /**
   * version of the base map; absent: none is in force. See GET /v1/map
   */
  map?: number;
  /**
   * version of the rules in force; see GET /v1/rules
   */
  rules: number;
  /**
   * version of the territory in force; see GET /v1/grids and /v1/territory
   */
  territory: number;
  type: 'papers';
}
export interface ConfigLosses {
  /**
   * send it with the same text to accept these losses; absent: there are none
   */
  confirm?: string;
  losses: Loss[];
  /**
   * the version that the text would become
   */
  version: number;
}
export interface Loss {
  do: Text;
  /**
   * of the role, category, area and so on
   */
  id?: string;
  /**
   * numbers of unfinished incidents; never of sealed ones
   */
  incidents?: string[];
  kind:
    | 'role'
    | 'skill'
    | 'action'
    | 'category'
    | 'question'
    | 'seal'
    | 'texts'
    | 'keep'
    | 'area'
    | 'bounds'
    | 'workers'
    | 'township'
    | 'station'
    | 'round'
    | 'orphaned'
    | 'sealed'
    | 'unchecked'
    | 'sign_in'
    | 'push';
  people?: Loser[];
  what: Text;
}
export interface Loser {
  id: string;
  /**
   * for admins only
   */
  name?: string;
}
export interface ConfigView {
  /**
   * when it was recorded, by the leader's clock
   */
  at?: string;
  /**
   * who set it; absent: it is from the station's own file
   */
  by?: string;
  text: string;
  version: number;
}
export interface ConfirmMapRequest {
  /**
   * of the preview; a retry makes no second change
   */
  confirm: string;
}
export interface ConfirmPushAddressRequest {
  /**
   * of the address
   */
  device: string;
}
export interface ConfirmTimeRequest {
  /**
   * what time it is now
   */
  time: string;
}
export interface Controller {
  /**
   * telephone number or address for questions, corrections and deletion
   */
  contact: string;
  name: Text;
}
export interface CountyChange {
  /**
   * by the leader's clock
   */
  at: string;
  /**
   * it is itself a step back
   */
  back?: boolean;
  /**
   * absent: a station did it by itself
   */
  by?: string;
  /**
   * absent if the person was deleted
   */
  by_name?: string;
  /**
   * of its last entry in the home cell's record
   */
  index: number;
  subject: 'people' | 'stations' | 'rules' | 'territory' | 'map' | 'other';
  /**
   * it is the version in force, and can be taken back
   */
  undo?: boolean;
  what: Text[];
}
export interface CountyChanges {
  /**
   * the latest first
   */
  changes: CountyChange[];
  /**
   * before for the next page; absent: there is none
   */
  next?: number;
}
export interface CountyHealth {
  at: string;
  /**
   * those that the answering station follows, once boxes can be named
   */
  cells?: CellVotes[];
  /**
   * it is a post or centre; any other station has only its own report
   */
  collects: boolean;
  /**
   * it reaches hardly any station, so it blames none of them
   */
  cut_off: boolean;
  /**
   * the station that answers
   */
  station: string;
  /**
   * those with trouble first, planned ones last
   */
  stations: StationHealth[];
}
export interface StationHealth {
  /**
   * of a post or centre in reach: seconds by which its machine's clock is ahead of the answering station's time
   */
  clock_ahead?: number;
  /**
   * the name of the post whose duty telephone it rings when it is cut off
   */
  duty_post?: string;
  id: string;
  kind: string;
  last_contact?: string;
  name: string;
  /**
   * its program is too old to send reports
   */
  older?: boolean;
  /**
   * what its modem got lately, newest first
   */
  operator_texts?: OperatorText[];
  /**
   * its program has an earlier format than this station's
   */
  outdated?: boolean;
  place?: Point;
  /**
   * at the last contact
   */
  reach?: 'direct' | 'relayed' | 'unchecked';
  report?: StationReport;
  reported_at?: string;
  /**
   * it had a box, which was replaced or expelled, and has no new one yet
   */
  retired?: boolean;
  /**
   * unknown: not reached, but the answering station is cut off, or was cut off or down a moment ago; planned: it has no box
   */
  state: 'up' | 'silent' | 'unknown' | 'planned';
  township: string;
  /**
   * the worst first
   */
  troubles: Trouble[];
  /**
   * the relays that led to it at the last contact
   */
  via?: string[];
  /**
   * may_vote: it is a spare, or its cell is not followed here
   */
  vote?: 'voting' | 'may_vote' | 'voting_until_replaced';
  /**
   * the settings that its own station.yaml overrules
   */
  written?: string[];
}
export interface OperatorText {
  at: string;
  /**
   * anybody can forge it
   */
  from: string;
  /**
   * plain text, without its codes, numbers and links
   */
  text: string;
}
export interface Cover {
  /**
   * of these, stations where an incident was raised that is not unvisited
   */
  raised: number;
  /**
   * of these, stations where an alarm reached a device
   */
  reached: number;
  /**
   * the township's stations that have a box
   */
  stations: number;
  township: string;
}
export interface CoveredGround {
  /**
   * the reading starts from the beginning: first drop what you hold
   */
  anew?: boolean;
  /**
   * squares to add to those that you hold
   */
  blocks?: string;
  /**
   * send it as after with the next request
   */
  cursor: string;
  /**
   * the limit for one alarm is reached, and further ground may be missing
   */
  full?: boolean;
  /**
   * ask again at once
   */
  more?: boolean;
}
export interface DeliveryFrame {
  incident: string;
  /**
   * number of people not listed
   */
  more?: number;
  people: DeliveryRow[];
  type: 'roll';
}
export interface DeliveryRow {
  answer?: 'accepted' | 'declined' | 'en_route' | 'on_scene' | 'released';
  at: string;
  bell?: BellSteps;
  /**
   * how it was delivered; absent: by websocket
   */
  carrier?: string;
  /**
   * metres from the last known position, or from the home station
   */
  distance?: number;
  home?: string;
  person: string;
  /**
   * why the person is unreachable
   */
  reason?: string;
  /**
   * delivery of the alarm; the person's answer is in answer
   */
  state: 'unreachable' | 'sent' | 'reached' | 'opened' | 'released';
  /**
   * the latest wave that called the person
   */
  wave: number;
}
export interface DeliveryResponse {
  /**
   * number of people not listed
   */
  more?: number;
  people: DeliveryRow[];
}
export interface DesksResponse {
  desks: ShownDesk[];
}
export interface DeviceView {
  device: string;
  /**
   * when its first card was issued
   */
  issued: string;
  name?: string;
  /**
   * last sign-in at this station, to the hour
   */
  seen_at: string;
  /**
   * for admins: another device of the person has ended it, and it only reports
   */
  shut_out?: boolean;
  /**
   * the station that lists it: each lists its own
   */
  station: string;
  /**
   * the device that sent this request
   */
  this?: boolean;
}
export interface Division {
  /**
   * map: some of the new borders follow roads or waterways
   */
  by: 'map' | 'compass';
  /**
   * the free sectors that these replace
   */
  drop: string[];
  /**
   * the likeliest first; empty: nothing is left to divide
   */
  outlines: string[];
  /**
   * metres within which all ground then has a sector; 0 for a split
   */
  radius: number;
  /**
   * the radius of the whole ring now, in metres
   */
  ring: number;
}
export interface Dropped {
  /**
   * an answer that the rules do not have, or a mediator who has left
   */
  answers?: boolean;
  /**
   * the caller's name and number
   */
  caller?: boolean;
  /**
   * too vague, far from the county, or in a grid that no longer exists
   */
  position?: boolean;
  /**
   * the end of a text that was too long
   */
  text?: boolean;
}
export interface DueResponse {
  due: DueView[];
  /**
   * there are more tasks than one answer holds
   */
  more?: boolean;
}
export interface DueView {
  /**
   * deadline; for an appointment or requested time, its beginning
   */
  at: string;
  category: string;
  grade: 1 | 2 | 3 | 4;
  incident: string;
  /**
   * you are assigned to the incident or on the way
   */
  mine: boolean;
  number: string;
  overdue: boolean;
  place: PlaceForm;
  status:
    | 'reported'
    | 'registered'
    | 'graded'
    | 'returned'
    | 'reopened'
    | 'dispatched'
    | 'handling'
    | 'resolved'
    | 'void'
    | 'cancelled'
    | 'merged'
    | 'verified'
    | 'followed_up'
    | 'judged'
    | 'archived';
  /**
   * the step of the category
   */
  step?: string;
  task: 'wish' | 'appointment' | 'visit' | 'step' | 'due' | 'department' | 'close' | 'verify' | 'follow_up';
  until?: string;
}
export interface DutyVillage {
  /**
   * how many households GET /v1/warnings/{id}/doors lists
   */
  doors?: number;
  id: string;
  /**
   * this station does not know all of them; a post does
   */
  lacks_doors?: boolean;
  name: string;
  numbers?: WarningNumbers;
}
export interface WarningNumbers {
  at: string;
  /**
   * the name of who gave them
   */
  by?: string;
  moved: number;
  need_help: number;
  /**
   * not on the record yet, as at a box that is cut off
   */
  provisional?: boolean;
  to_move: number;
}
export interface EndAccessRequest {
  /**
   * end only this device
   */
  device?: string;
  /**
   * client-generated id; a retry with the same id makes no second change
   */
  id?: string;
  /**
   * stations with an older version that are gone for good and are not waited for
   *
   * @maxItems 100
   */
  pass_over?: string[];
  /**
   * end only these roles
   *
   * @maxItems 32
   */
  roles?: string[];
  /**
   * end only the current devices and sessions
   */
  sign_out?: boolean;
}
export interface EnrolRequest {
  code: string;
  /**
   * a name for the device, shown in the list of devices
   */
  device_name?: string;
  /**
   * public key of the device: ECDSA on P-256, SPKI
   */
  key?: string;
  login?: string;
  /**
   * required for the first admin
   */
  name?: string;
  /**
   * with a password, if the county demands a second factor: the code from the authenticator app
   */
  otp?: string;
  /**
   * with otp, to set the second factor up: the secret of the problem otp_setup
   */
  otp_secret?: string;
  /**
   * with a login: stations with an older version that are gone for good and are not waited for
   *
   * @maxItems 100
   */
  pass_over?: string[];
  password?: string;
  /**
   * required for the first admin
   */
  phone?: string;
}
export interface EnrolResponse {
  /**
   * store it on the device and sign in with it
   */
  card?: string;
  session: SessionBody;
}
export interface SessionBody {
  /**
   * store it, in place of the device's previous card
   */
  card?: string;
  /**
   * sign in again before then; alarms continue to sound
   */
  expires: string;
  /**
   * idle_seconds is the county's own rule: an idle session gets the problem locked, and its page hides
   */
  idle_locks?: boolean;
  /**
   * after this time without use, the password is required again; alarms continue to sound
   */
  idle_seconds?: number;
  kiosk: boolean;
  person: PersonInfo;
  /**
   * another device of the person has ended this one: it only raises reports and follows its own
   */
  shut_out?: boolean;
  /**
   * the station that answers
   */
  station: string;
  /**
   * bearer token. Valid at the issuing station; those of police posts and centres also at other posts and centres, in the demo everywhere
   */
  token?: string;
  /**
   * how the session was opened; absent in the demo
   */
  way?: 'card' | 'password' | 'key' | 'kiosk';
}
export interface PersonInfo {
  /**
   * ids of the person's own grids
   */
  grids?: string[];
  home: string;
  id: string;
  name: string;
  roles: string[];
  skills?: string[];
}
export interface EntryResponse {
  /**
   * the county shows the public board, GET /board
   */
  board?: boolean;
  /**
   * for the card's device to sign
   */
  challenge: string;
  controller?: Controller;
  county: string;
  /**
   * sign in as anybody of GET /v1/people, without credentials
   */
  demo: boolean;
  /**
   * when the challenge expires
   */
  expires: string;
  keep_years: YearSpan;
  /**
   * this page may open the session of the station's own kiosk
   */
  kiosk: boolean;
  /**
   * the connection is encrypted or local; otherwise sign-in is refused
   */
  secure: boolean;
  station: StationName;
  /**
   * what people call the county
   */
  title?: string;
  ways: ('card' | 'password' | 'key')[];
}
export interface YearSpan {
  least: number;
  most: number;
}
export interface StationName {
  id: string;
  kind: string;
  name: string;
}
export interface EraseRequest {
  /**
   * yours, so that trying again makes no second order
   */
  id?: string;
  /**
   * its id, or the number on its receipt, also if you may not see it; or the id of a warning, for its recordings
   */
  incident: string;
  /**
   * with a number: the day (2026-03-01) or time (2026-03-01 14:05) of the report, county time. If several incidents have the number, the problem number_shared lists theirs in known
   */
  raised?: string;
  /**
   * recorded for good: name nobody in it
   */
  reason: string;
}
export interface EraseResponse {
  again: boolean;
  dropped?: Dropped;
  event: string;
  incident: string;
  kept: Kept;
  /**
   * of a report from a kiosk or a resident's phone: four digits that unlock it at the kiosk. Show them to the reporter only
   */
  pin?: string;
  sent: number;
  /**
   * texts that an earlier program wrote into signed events, and that cannot be erased; -1: not counted
   */
  signed: number;
}
export interface Kept {
  here: boolean;
  index?: number;
  near: number;
  recorded: boolean;
  /**
   * why it was refused, although it is recorded
   */
  refused?: string;
  /**
   * no other station has stored the texts of the event yet, whatever near and recorded say
   */
  texts_here_only?: boolean;
}
export interface ErasureView {
  at: string;
  by: string;
  incident: string;
  /**
   * what people call the incident by
   */
  number: string;
  reason: string;
}
export interface ErasuresResponse {
  erasures: ErasureView[];
}
export interface ErrorFrame {
  code: string;
  message: string;
  type: 'error';
}
export interface EventResponse {
  event: string;
  kept: Kept;
}
export interface FactorSetup {
  /**
   * in base32, to type
   */
  secret: string;
  /**
   * otpauth://totp/…, for a QR code
   */
  uri: string;
}
export interface Fault {
  message: string;
  where: string;
}
export interface Few {
  category: string;
  /**
   * null: fewer than five, perhaps none
   */
  matters: number | null;
}
export interface Figures {
  answer: Spread;
  arrival: Spread;
  cancelled: number;
  closing: Spread;
  dispatch: Spread;
  first_verdicts: Verdicts;
  /**
   * of the resolved: the reporter was called
   */
  followed_up: number;
  /**
   * of the resolved: finished by the village, not by a court, a department or the desk
   */
  in_village?: number;
  /**
   * of the resolved: the verdicts were counted
   */
  judged: number;
  last_verdicts: Verdicts;
  /**
   * raised in the span
   */
  matters: number;
  /**
   * of these, still being worked on
   */
  open: number;
  /**
   * reopened at least once
   */
  reopened: number;
  /**
   * resolved or later, and not reopened since
   */
  resolved: number;
  /**
   * incidents with each result that the county's rules count besides, by its id; absent: none
   */
  tallies?: {
    [k: string]: number;
  };
  /**
   * without an answer; rounds need none
   */
  unanswered?: number;
  /**
   * rounds and faults that a station raised and nobody went to: no sign of life
   */
  unvisited?: number;
  verdicts: Verdicts;
  /**
   * of the resolved: checked by somebody who did not handle it
   */
  verified: number;
  /**
   * rejected as void
   */
  void: number;
}
export interface Spread {
  /**
   * number of incidents measured
   */
  n: number;
  /**
   * median in seconds
   */
  p50: number;
  /**
   * 90th percentile in seconds
   */
  p90: number;
}
export interface Verdicts {
  no_opinion: number;
  partly: number;
  satisfied: number;
  unsatisfied: number;
}
export interface FinishHandoverRequest {
  /**
   * client-generated id; a retry with the same id has no further effect
   */
  id?: string;
  /**
   * the event that started the hand-over
   */
  taking: string;
  /**
   * note on the shift as a whole
   */
  words?: string;
}
export interface Forecast {
  /**
   * number of past alarms of the category that accept is based on
   */
  alarms: number;
  /**
   * stations that answered in time
   */
  answered: number;
  /**
   * stations asked for their connected people, including this one
   */
  asked: number;
  /**
   * only alarms at this time of day were used
   */
  hours?: boolean;
  rings: RingForecast[];
  /**
   * accept counts acceptances within this many seconds
   */
  within: number;
}
export interface RingForecast {
  /**
   * of these, how many are expected to accept; absent: too few past alarms
   */
  accept?: number;
  /**
   * registered people whom the alarm would call
   */
  people: number;
  /**
   * of these, on duty with a connected device, and not working on another alarm
   */
  reachable: number;
  /**
   * radius in metres
   */
  ring: number;
}
export interface FormerBox {
  /**
   * when it was replaced, or left
   */
  at: string;
  station: string;
}
export interface FormerPerson {
  home?: string;
  id: string;
  name: string;
}
export interface GoOnRequest {
  /**
   * of the held costs that came with the candidates; others are ignored
   */
  ways:
    | ['sms' | 'call' | 'line']
    | ['sms' | 'call' | 'line', 'sms' | 'call' | 'line']
    | ['sms' | 'call' | 'line', 'sms' | 'call' | 'line', 'sms' | 'call' | 'line'];
}
export interface Grid {
  /**
   * a village of which only the position is known; its radius is a guess
   */
  borderless?: boolean;
  id: string;
  name: string;
  place: Point;
  radius: number;
  township: string;
  village?: string;
}
export interface Group {
  figures: Figures;
  /**
   * id of the category, station …, or name of the village or township; empty: unknown
   */
  key: string;
}
export interface Grouping {
  by: 'category' | 'grade' | 'level' | 'status' | 'township' | 'village' | 'station';
  groups: Group[];
}
export interface HandoverIncident {
  acknowledged?: ShownRef;
  incident: Shown;
  /**
   * the acknowledgement is not recorded yet
   */
  provisional?: boolean;
  /**
   * notes for the next holder since the last hand-over
   */
  said: HandoverNote[];
  /**
   * note added to the acknowledgement
   */
  words?: string;
}
export interface HandoverNote {
  at: string;
  by: string;
  words: string;
}
export interface HandoverResponse {
  at: string;
  desk: ShownDesk;
  /**
   * number of incidents not acknowledged yet
   */
  left: number;
  /**
   * open incidents of the post's cell, oldest first
   */
  matters: HandoverIncident[];
}
export interface Hearers {
  /**
   * on duty with an open page
   */
  open: number;
  /**
   * at least so many by either way: stations report the open pages of the public side without names
   */
  reached: number;
  registered: number;
  /**
   * their telephone can be rung now
   */
  rung: number;
}
export interface Hearing {
  desks: Hearers;
  /**
   * these rules have the category
   */
  known: boolean;
  /**
   * empty: the category has no alarm
   */
  rings: RingHearing[];
}
export interface RingHearing {
  all: Hearers;
  name: Text;
  /**
   * metres
   */
  ring: number;
  /**
   * a person with several roles counts once
   */
  roles: RoleHearers[];
  /**
   * open kiosks that would sound
   */
  screens: number;
}
export interface RoleHearers {
  /**
   * on duty with an open page
   */
  open: number;
  /**
   * at least so many by either way: stations report the open pages of the public side without names
   */
  reached: number;
  registered: number;
  role: Coded;
  /**
   * their telephone can be rung now
   */
  rung: number;
}
export interface HearingRequest {
  category: string;
  /**
   * instead of station
   */
  grid?: string;
  /**
   * the village or station at which the alarm is raised
   */
  station?: string;
  /**
   * rules that are not saved, to compare with those in force
   */
  text?: string;
}
export interface HearingResponse {
  draft?: Hearing;
  in_force: Hearing;
  /**
   * stations that did not say whose page is open there; those pages are not counted
   */
  unreported: number;
}
export interface HeldIncidentView {
  /**
   * when you first had to do with it
   */
  at: string;
  category?: string;
  id: string;
  /**
   * for how many years after the incident is archived its texts are kept
   */
  kept_years: number;
  /**
   * what people call it by; empty if you only reviewed it
   */
  number: string;
  /**
   * you raised it
   */
  raised?: boolean;
  /**
   * you were sent, or answered the alarm
   */
  sent?: boolean;
  wrote: HeldText[];
}
export interface HeldText {
  at: string;
  event: string;
  kind:
    | 'raised'
    | 'receipts'
    | 'handed_over'
    | 'escalated'
    | 'street_found'
    | 'village_found'
    | 'relieved'
    | 'concluded'
    | 'incident_read'
    | 'emergency_called'
    | 'registered'
    | 'graded'
    | 'wave'
    | 'accepted'
    | 'declined'
    | 'travel_chosen'
    | 'en_route'
    | 'on_scene'
    | 'released'
    | 'support_requested'
    | 'support_settled'
    | 'clue'
    | 'card_updated'
    | 'corrected'
    | 'assigned'
    | 'note'
    | 'cancel_requested'
    | 'found_reported'
    | 'end_withdrawn'
    | 'end_declined'
    | 'resolved'
    | 'cancelled'
    | 'stood_down'
    | 'acknowledged'
    | 'asked'
    | 'returned'
    | 'level_changed'
    | 'feedback'
    | 'referred'
    | 'replied'
    | 'stepped'
    | 'wished'
    | 'appointed'
    | 'supervised'
    | 'verified'
    | 'followed_up'
    | 'call_waived'
    | 'affected'
    | 'rated'
    | 'judged'
    | 'reopened'
    | 'archived'
    | 'reopen_asked'
    | 'reopen_declined'
    | 'merged'
    | 'unmerged'
    | 'taken_back'
    | 'confirmed'
    | 'led'
    | 'meeting_set'
    | 'sectors_drawn'
    | 'sector_marked'
    | 'sector_given'
    | 'announced'
    | 'reported_back'
    | 'last_seen'
    | 'way_given'
    | 'struck_out'
    | 'messaged'
    | 'mediator_asked'
    | 'published'
    | 'checked_in'
    | 'transferred'
    | 'briefed'
    | 'taken_on'
    | 'described'
    | 'caller_given';
  texts: string[];
}
export interface HeldResponse {
  /**
   * your devices that get pushes
   */
  addresses: PushAddressView[];
  at: string;
  /**
   * whose records were searched
   */
  cells: string[];
  /**
   * the latest first
   */
  incidents: HeldIncidentView[];
  /**
   * sealed and silent incidents and all texts are left out: the phone that reported them and police posts show them
   */
  partial: boolean;
  person: PersonView;
  /**
   * who opened your entry within a year
   */
  reads: ReadView[];
  rest: RestView;
  /**
   * that holds this
   */
  station: string;
}
export interface PersonView {
  /**
   * for admins: has no role at present
   */
  ended?: boolean;
  /**
   * for admins: roles with area and period
   */
  grants?: Grant[];
  /**
   * ids of the person's own grids
   */
  grids?: string[];
  home: string;
  id: string;
  /**
   * for admins: the home address, if a call from the person's number is a call for help
   */
  lifeline?: string;
  name: string;
  /**
   * for cadres and grid leaders: of their station, but their area does not let them invite this person
   */
  outside_area?: boolean;
  phone?: string;
  roles: string[];
  skills?: string[];
  /**
   * for admins: changes with the person; a change may name it
   */
  version?: string;
}
export interface ReadView {
  at: string;
  by: string;
  incident?: string;
  /**
   * with why: listed
   */
  listed?: ListedIncident[];
  /**
   * the reader's, if you may know it
   */
  name?: string;
  /**
   * what people call the incident by
   */
  number?: string;
  /**
   * whose entry; without incident, person and listed it was the list of reads
   */
  person?: string;
  person_name?: string;
  /**
   * the reader's now
   */
  roles?: string[];
  /**
   * where it was read
   */
  station: string;
  why: 'handling' | 'check' | 'audit' | 'requested' | 'alarm' | 'sent' | 'maintain' | 'unstated' | 'listed' | 'warning';
}
export interface ListedIncident {
  incident: string;
  /**
   * what people call it by
   */
  number: string;
}
export interface HistoryIncident {
  /**
   * this to arrived_at: of the first round
   */
  answered_at?: string;
  arrived_at?: string;
  category: string;
  cell: string;
  closed_at?: string;
  /**
   * the code with which it was resolved
   */
  code?: string;
  dispatched_at?: string;
  drill?: boolean;
  /**
   * index of its first entry in the cell's record
   */
  entry: number;
  first_verdicts: Verdicts;
  followed_up_at?: string;
  grade: 1 | 2 | 3 | 4;
  graded_at?: string;
  grid?: string;
  id: string;
  judged_at?: string;
  last_verdicts: Verdicts;
  level: 'village' | 'township' | 'county';
  merged_into?: string;
  moved_to?: string;
  /**
   * the number on receipts
   */
  number: string;
  /**
   * absent: still open
   */
  outcome?: 'resolved' | 'void' | 'cancelled' | 'merged';
  /**
   * description of the place, as raised; of a sealed incident not in lists
   */
  place?: string;
  /**
   * times are by the leader's clock, as recorded; absent: not reached
   */
  raised_at: string;
  /**
   * this to closed_at: of the latest round
   */
  resolved_at?: string;
  /**
   * how many times it was reopened
   */
  rounds?: number;
  /**
   * the beginning of its description
   */
  said?: string;
  /**
   * it is opened with a reason, which is recorded
   */
  sealed?: boolean;
  source?: 'kiosk' | 'patrol' | 'phone' | 'counter' | 'resident' | 'round' | 'silence' | 'input' | 'input_fault';
  /**
   * the station where it was raised
   */
  station: string;
  status:
    | 'reported'
    | 'registered'
    | 'graded'
    | 'returned'
    | 'reopened'
    | 'dispatched'
    | 'handling'
    | 'resolved'
    | 'void'
    | 'cancelled'
    | 'merged'
    | 'verified'
    | 'followed_up'
    | 'judged'
    | 'archived';
  township?: string;
  verdicts: Verdicts;
  verified_at?: string;
  village?: string;
}
export interface HistoryResponse {
  /**
   * newest first
   */
  matters: HistoryIncident[];
  /**
   * there are older incidents: pass this as after
   */
  next?: string;
  /**
   * incidents left out of a list by verdict, because the reader handled them and they are not judged yet
   */
  withheld?: number;
}
export interface HistoryStep {
  /**
   * the leader's clock
   */
  at: string;
  /**
   * its index in the cell's record
   */
  entry: number;
  kind:
    | 'raised'
    | 'receipts'
    | 'handed_over'
    | 'escalated'
    | 'street_found'
    | 'village_found'
    | 'relieved'
    | 'concluded'
    | 'incident_read'
    | 'emergency_called'
    | 'registered'
    | 'graded'
    | 'wave'
    | 'accepted'
    | 'declined'
    | 'travel_chosen'
    | 'en_route'
    | 'on_scene'
    | 'released'
    | 'support_requested'
    | 'support_settled'
    | 'clue'
    | 'card_updated'
    | 'corrected'
    | 'assigned'
    | 'note'
    | 'cancel_requested'
    | 'found_reported'
    | 'end_withdrawn'
    | 'end_declined'
    | 'resolved'
    | 'cancelled'
    | 'stood_down'
    | 'acknowledged'
    | 'asked'
    | 'returned'
    | 'level_changed'
    | 'feedback'
    | 'referred'
    | 'replied'
    | 'stepped'
    | 'wished'
    | 'appointed'
    | 'supervised'
    | 'verified'
    | 'followed_up'
    | 'call_waived'
    | 'affected'
    | 'rated'
    | 'judged'
    | 'reopened'
    | 'archived'
    | 'reopen_asked'
    | 'reopen_declined'
    | 'merged'
    | 'unmerged'
    | 'taken_back'
    | 'confirmed'
    | 'led'
    | 'meeting_set'
    | 'sectors_drawn'
    | 'sector_marked'
    | 'sector_given'
    | 'announced'
    | 'reported_back'
    | 'last_seen'
    | 'way_given'
    | 'struck_out'
    | 'messaged'
    | 'mediator_asked'
    | 'published'
    | 'checked_in'
    | 'transferred'
    | 'briefed'
    | 'taken_on'
    | 'described'
    | 'caller_given';
  /**
   * a clue that says: not here
   */
  not_seen?: boolean;
  /**
   * the station that signed it
   */
  station: string;
  verdict: string;
}
export interface HistoryStepsResponse {
  matter: HistoryIncident;
  /**
   * in the order of the record; verdicts only once they are counted
   */
  steps: HistoryStep[];
}
export interface HomeCount {
  /**
   * how many of them have no role at present
   */
  ended?: number;
  home: string;
  people: number;
}
export interface Imported {
  /**
   * things that the map shows
   */
  features: number;
  /**
   * how many of them by layer
   */
  layers: {
    [k: string]: number;
  };
  /**
   * not on the map: points that are no places, shapes without a place or damaged
   */
  left_out: number;
  /**
   * of them drawn as plain lines and areas, since neither their properties nor the file's name say what they are
   */
  plain: number;
  /**
   * not on the map: roads that are planned, being built or given up
   */
  unbuilt?: number;
  /**
   * what to know about the files
   */
  warnings?: Text[];
}
export interface IncidentDetail {
  acknowledged?: ShownRef;
  alarm: ShownAlarm;
  answers?: ShownAnswer[];
  appointment?: ShownAppointment;
  assigned?: ShownAssignment[];
  /**
   * somebody works on it, and an assigned person's feedback with an outcome closes it once every station has format 15
   */
  assignee_closes?: boolean;
  called?: EmergencyCalled[];
  caller?: Caller;
  /**
   * follow-up calls in this round that reached nobody
   */
  calls?: number;
  cancel_asked?: ShownRef;
  /**
   * found, mistake, or words
   */
  cancel_reason?: string;
  card: Card;
  category: string;
  /**
   * those of unrated whose verdict was taken back
   */
  ceilings?: ShownCeiling[];
  /**
   * the cell whose record holds it
   */
  cell: string;
  chase?: ShownChase;
  /**
   * while it is open: everybody's with full access, otherwise the viewer's own
   */
  check_ins?: ShownCheckIn[];
  /**
   * people who checked it and may not check it again
   */
  checkers?: string[];
  /**
   * the resolution code proposed by a handler
   */
  claimed?: string;
  /**
   * the clocks that have started
   */
  clocks?: ShownClock[];
  coming: number;
  /**
   * what answers call for, and neither a station nor the desk has done yet
   */
  conclusions?: Conclusion[];
  /**
   * for a reporter, his own; for whoever has it in hand or has full access, one for each report
   */
  conversations?: ShownConversation[];
  /**
   * when the desk last corrected its category or place
   */
  corrected_at?: string;
  /**
   * the event of that correction; unlike its time, it stays the same when it is recorded
   */
  correction?: string;
  /**
   * it is still dangerous there: whoever is not of the police keeps his distance
   */
  danger?: boolean;
  /**
   * the departments that deal with it, in the order in which they were asked
   */
  departments?: ShownReferral[];
  description?: Description;
  drill: boolean;
  earlier?: ShownEarlier;
  /**
   * an end of the alarm was refused: the search continues
   */
  end_refused?: boolean;
  /**
   * while it is open: everybody's with full access, otherwise the viewer's own
   */
  end_requests?: ShownEndRequest[];
  evidence?: Evidence[];
  /**
   * answers that leave it to a police post, also those of merged reports
   */
  for_post?: ShownForPost[];
  /**
   * a reporter or responder says that the person was found; the search goes on until a dispatcher ends it
   */
  found_said?: boolean;
  goes_on?: MergedStatus;
  grade: 1 | 2 | 3 | 4;
  /**
   * people who handled it and may not check it or follow up
   */
  handlers?: string[];
  /**
   * with progress_only: the reporter's PIN unlocks the rest
   */
  has_pin?: boolean;
  held?: Hold;
  id: string;
  /**
   * its own village settles it first; it goes to the township by itself if nobody there takes it
   */
  in_village?: boolean;
  judgement?: ShownJudgement;
  jurisdiction?: Jurisdiction;
  kept?: Kept;
  kept_description?: Description;
  /**
   * what the category requires before it can be resolved
   */
  lacks?: string[];
  last_seen?: ShownLastSeen;
  /**
   * by field, the decision that the next one must name in saw
   */
  latest?: {
    [k: string]: string;
  };
  /**
   * incidents found while working on this one; for those who work it
   */
  led_to?: RelatedIncident[];
  /**
   * who handles it
   */
  level?: 'village' | 'township' | 'county';
  /**
   * event kinds that the viewer may add now; absent for people called to an alarm who have not taken part yet: they may answer it and add clues
   */
  may?: (
    | 'raised'
    | 'receipts'
    | 'handed_over'
    | 'escalated'
    | 'street_found'
    | 'village_found'
    | 'relieved'
    | 'concluded'
    | 'incident_read'
    | 'emergency_called'
    | 'registered'
    | 'graded'
    | 'wave'
    | 'accepted'
    | 'declined'
    | 'travel_chosen'
    | 'en_route'
    | 'on_scene'
    | 'released'
    | 'support_requested'
    | 'support_settled'
    | 'clue'
    | 'card_updated'
    | 'corrected'
    | 'assigned'
    | 'note'
    | 'cancel_requested'
    | 'found_reported'
    | 'end_withdrawn'
    | 'end_declined'
    | 'resolved'
    | 'cancelled'
    | 'stood_down'
    | 'acknowledged'
    | 'asked'
    | 'returned'
    | 'level_changed'
    | 'feedback'
    | 'referred'
    | 'replied'
    | 'stepped'
    | 'wished'
    | 'appointed'
    | 'supervised'
    | 'verified'
    | 'followed_up'
    | 'call_waived'
    | 'affected'
    | 'rated'
    | 'judged'
    | 'reopened'
    | 'archived'
    | 'reopen_asked'
    | 'reopen_declined'
    | 'merged'
    | 'unmerged'
    | 'taken_back'
    | 'confirmed'
    | 'led'
    | 'meeting_set'
    | 'sectors_drawn'
    | 'sector_marked'
    | 'sector_given'
    | 'announced'
    | 'reported_back'
    | 'last_seen'
    | 'way_given'
    | 'struck_out'
    | 'messaged'
    | 'mediator_asked'
    | 'published'
    | 'checked_in'
    | 'transferred'
    | 'briefed'
    | 'taken_on'
    | 'described'
    | 'caller_given'
  )[];
  mediator_asked?: ShownMediatorRequest;
  merged_into?: string;
  mine?: ShownMine;
  moved_from?: PlaceForm;
  /**
   * the cell it is moving to, until the move is complete
   */
  moved_to?: string;
  /**
   * the latest notes that a device, a telephone or a kiosk has added to its open alarm, the oldest first
   */
  news?: ShownWord[];
  note?: string;
  /**
   * by report: how to ring the reporters who agreed to be rung by whoever has it in hand
   */
  numbers?: {
    [k: string]: Caller;
  };
  /**
   * the incident during which it was found
   */
  of?: string;
  /**
   * the viewer's village may settle it: whoever accepts it does the work and says in feedback how it was done
   */
  offered?: boolean;
  on_scene: number;
  /**
   * for an auxiliary officer on his round: the open small matters of its village
   */
  open_here?: Shown[];
  outside_number?: string;
  /**
   * parties that may give a verdict besides the reporter
   */
  parties?: string[];
  /**
   * for a department: the reporter's photos
   */
  photos?: string[];
  place: PlaceForm;
  /**
   * the answer to where does not agree with place, or names none that is known; the desk has not decided yet
   */
  place_unsure?: boolean;
  progress?: ShownProgress;
  /**
   * a kiosk found it by its number, which shows only how far the work is
   */
  progress_only?: boolean;
  proposal?: ShownProposal;
  /**
   * something shown is not recorded yet
   */
  provisional: boolean;
  raised_at: string;
  raised_by?: string;
  /**
   * hidden from handlers until they are counted
   */
  ratings?: ShownRating[];
  /**
   * for every wave; for those who work the incident, and whoever raised it
   */
  receipts?: WaveReceipts[];
  redo?: ShownRedo;
  reopen_asked?: ShownReopenRequest;
  /**
   * the people counted by coming
   */
  responders?: ShownResponder[];
  /**
   * how often it was reopened
   */
  round?: number;
  /**
   * whatever the rules in force say of its category
   */
  sealed?: boolean;
  /**
   * calls for support for which a device stops sounding
   */
  settled_calls?: string[];
  short?: ShownShort;
  silent?: boolean;
  source?: 'kiosk' | 'patrol' | 'phone' | 'counter' | 'resident' | 'round' | 'silence' | 'input' | 'input_fault';
  station?: string;
  status:
    | 'reported'
    | 'registered'
    | 'graded'
    | 'returned'
    | 'reopened'
    | 'dispatched'
    | 'handling'
    | 'resolved'
    | 'void'
    | 'cancelled'
    | 'merged'
    | 'verified'
    | 'followed_up'
    | 'judged'
    | 'archived';
  /**
   * steps done in this round, in order
   */
  steps?: ShownStep[];
  supervision?: ShownSupervision;
  /**
   * also for the alarm's leader
   */
  support?: ShownSupport[];
  /**
   * more are coming than wanted, and these are not needed: POST /v1/incidents/{id}/surplus sends them home
   */
  surplus?: string[];
  team?: ShownTeam;
  /**
   * what those who work on it said, the oldest first; with full access it is in timeline, and only what was said in merged incidents is here
   */
  thread?: ShownWord[];
  timeline?: ShownLine[];
  /**
   * those of unrated who can be called
   */
  to_call?: string[];
  /**
   * answers to the guided questions, by question
   */
  told?: {
    [k: string]: string;
  };
  /**
   * whose turn in the village it was, and will be if nobody takes it
   */
  turns?: ShownTurn[];
  /**
   * nobody works on it: whoever had it has left, or its department has nobody
   */
  unattended?: 'left' | 'unstaffed';
  /**
   * reported from a resident's phone, and nobody in charge has said yet that it is true
   */
  unconfirmed?: boolean;
  /**
   * what the viewer can take back with taken_back, the latest last
   */
  undo?: ShownUndo[];
  /**
   * something was taken back, and no post or centre has opened or cancelled the incident upon that yet
   */
  undoing?: boolean;
  /**
   * the rows of the open alarm's run card for which too few are coming, with the number missing
   */
  unfilled?: Need[];
  /**
   * parties that have given no verdict yet; from the check until the count, and hidden like ratings
   */
  unrated?: string[];
  /**
   * of an open alarm; taken: a dispatcher has taken it, or police are coming
   */
  uptake?: 'waiting' | 'taken';
  /**
   * of an open incident: place is only its village, since this station does not have the exact one
   */
  village_only?: boolean;
  /**
   * the work has ended, and the viewer may do this next step
   */
  waiting?: 'verify' | 'follow_up' | 'reopen';
  wanted: number;
  waves: ShownWave[];
  wish?: ShownAppointment;
  /**
   * something that the reporter said is lost, and he has not said it again: ask him
   */
  words_lost?: boolean;
}
export interface MergedStatus {
  appointment?: ShownAppointment;
  /**
   * the departments that deal with it
   */
  departments?: ShownReferral[];
  /**
   * the reporter's own
   */
  end_requests?: ShownEndRequest[];
  /**
   * of an alarm: a resolution code that the public may know, or found
   */
  outcome?: string;
  progress?: ShownProgress;
  proposal?: ShownProposal;
  /**
   * the reporter's verdict has been given
   */
  rated?: boolean;
  /**
   * as in mine
   */
  rated_before?: 'satisfied' | 'partly' | 'unsatisfied' | 'no_opinion';
  status:
    | 'reported'
    | 'registered'
    | 'graded'
    | 'returned'
    | 'reopened'
    | 'dispatched'
    | 'handling'
    | 'resolved'
    | 'void'
    | 'cancelled'
    | 'merged'
    | 'verified'
    | 'followed_up'
    | 'judged'
    | 'archived';
}
export interface Jurisdiction {
  /**
   * id of the grid that contains the place, if any
   */
  grid?: string;
  /**
   * the enclosing area of that level, or the next wider one
   */
  handles?: string;
  /**
   * who handles it
   */
  level: 'village' | 'township' | 'county';
  /**
   * names of the enclosing areas, widest first
   */
  path?: string[];
  /**
   * grid workers and leaders responsible for the grid
   */
  people?: string[];
  /**
   * name of the township, which decides the cell
   */
  township?: string;
}
export interface RelatedIncident {
  category: string;
  incident: string;
  number: string;
  status:
    | 'reported'
    | 'registered'
    | 'graded'
    | 'returned'
    | 'reopened'
    | 'dispatched'
    | 'handling'
    | 'resolved'
    | 'void'
    | 'cancelled'
    | 'merged'
    | 'verified'
    | 'followed_up'
    | 'judged'
    | 'archived';
}
export interface WaveReceipts {
  answered: number;
  opened: number;
  reached: number;
  sent: number;
  wave: number;
}
export interface IncidentsResponse {
  /**
   * per cell, the cursor of this answer; pass it as after in hello
   */
  cursor: {
    [k: string]: string;
  };
  incidents: Shown[];
  /**
   * closed incidents are missing because the disk did not give them in time: ask again
   */
  incomplete?: boolean;
  /**
   * there are older incidents: ask again with before
   */
  more: boolean;
}
export interface InputChange {
  /**
   * resume ends a test or a pause
   */
  do: 'edit' | 'test' | 'pause' | 'resume' | 'new_secret' | 'revoke';
  /**
   * how long a test (default 10) or a pause (default 120) lasts
   */
  minutes?: number;
  settings?: InputSettings;
  /**
   * as you saw it: the change is refused if there has been another since
   */
  version?: number;
}
export interface InputSettings {
  category: string;
  name: string;
  place?: PlaceForm;
  /**
   * how long it may be silent; 0: for ever
   */
  silent_minutes?: number;
  /**
   * the only station that takes its signals
   */
  station: string;
  /**
   * MQTT topic at the station's broker, such as zigbee2mqtt/gate
   */
  topic?: string;
}
export interface InputChanged {
  category: string;
  id: string;
  /**
   * the same over plain HTTP, if its station has a listener on its own network
   */
  lan_url?: string;
  mode: 'on' | 'testing' | 'paused' | 'revoked';
  name: string;
  place?: PlaceForm;
  problem?: Text;
  /**
   * how long it may be silent; 0: for ever
   */
  silent_minutes?: number;
  /**
   * when the test or pause began
   */
  since?: string;
  state?: InputState;
  /**
   * the only station that takes its signals
   */
  station: string;
  /**
   * MQTT topic at the station's broker, such as zigbee2mqtt/gate
   */
  topic?: string;
  /**
   * when it ends
   */
  until?: string;
  /**
   * with its secret; shown only once, when the secret is made
   */
  url?: string;
  /**
   * counts its changes
   */
  version: number;
  /**
   * the last change is not recorded yet
   */
  waiting?: boolean;
}
export interface InputState {
  /**
   * a sensor is in alarm
   */
  alarm?: boolean;
  as_of: string;
  /**
   * the station has the last change
   */
  current: boolean;
  faults?: (
    'silent' | 'low_battery' | 'tampered' | 'stuck' | 'no_broker' | 'broken' | 'unlisted' | 'no_alarm' | 'no_category'
  )[];
  /**
   * its last signal; none: there was none
   */
  heard?: string;
  /**
   * when it last raised an alert, since the station started
   */
  raised?: string;
  /**
   * that alert was a drill
   */
  was_drill?: boolean;
}
export interface InputList {
  /**
   * now, by the clock that all times of this answer are by
   */
  at: string;
  /**
   * by station and name, without revoked ones
   */
  inputs: InputView[];
  /**
   * stations that must be upgraded before an input can be added
   */
  older?: string[];
}
export interface InputView {
  category: string;
  id: string;
  mode: 'on' | 'testing' | 'paused' | 'revoked';
  name: string;
  place?: PlaceForm;
  problem?: Text;
  /**
   * how long it may be silent; 0: for ever
   */
  silent_minutes?: number;
  /**
   * when the test or pause began
   */
  since?: string;
  state?: InputState;
  /**
   * the only station that takes its signals
   */
  station: string;
  /**
   * MQTT topic at the station's broker, such as zigbee2mqtt/gate
   */
  topic?: string;
  /**
   * when it ends
   */
  until?: string;
  /**
   * counts its changes
   */
  version: number;
  /**
   * the last change is not recorded yet
   */
  waiting?: boolean;
}
export interface InvitationCodeRequest {
  /**
   * from the invitation link, or the eight digits. At a post or centre, digits of another station are followed by _ and its id
   */
  code: string;
}
export interface InvitationInfoResponse {
  /**
   * it is for the first admin, who has to give name and phone
   */
  first: boolean;
  /**
   * the present login, if the invitation only resets a password
   */
  login?: string;
  /**
   * it can set a login and password
   */
  password: boolean;
  person: PersonInfo;
  /**
   * it can enrol a device
   */
  phone: boolean;
  /**
   * the station that issued the invitation
   */
  station: string;
  until: string;
}
export interface InvitationRequest {
  /**
   * instead of both: result of navigator.credentials.get, see POST /v1/session/key
   */
  assertion?: {
    [k: string]: unknown;
  };
  current_password?: string;
  /**
   * with the password: the code from the authenticator app
   */
  otp?: string;
}
export interface InvitationResponse {
  /**
   * to enter at /enrol of the link's station
   */
  digits: string;
  inviter?: StationName;
  /**
   * for the person's own phone, to show as a QR code; the secret follows the #, so that it is never sent to a server
   */
  link: string;
  until: string;
}
export interface Item {
  duty: 'dispatcher' | 'duty_officer' | 'patrol';
  from: string;
  person: string;
  until: string;
}
export interface KeptFrame {
  event: string;
  here: boolean;
  incident?: string;
  index?: number;
  near: number;
  recorded: boolean;
  /**
   * why it was refused, although it is recorded
   */
  refused?: string;
  /**
   * no other station has stored the texts of the event yet, whatever near and recorded say
   */
  texts_here_only?: boolean;
  type: 'kept';
}
export interface KioskHeartbeat {
  /**
   * the browser lets the page play sound
   */
  audible: boolean;
}
export interface Landmark {
  kind?: string;
  name: string;
  place: Point;
}
export interface Ledger {
  /**
   * such as 2026-03
   */
  month: string;
  /**
   * the earliest first
   */
  rows: LedgerRow[];
}
export interface LedgerRow {
  /**
   * when you first worked on it in this month
   */
  date: string;
  kind: Text;
  outcome: Text;
  /**
   * empty: unknown
   */
  village: string;
}
export interface ListChoices {
  /**
   * the clerk accepts the losses of the preview
   */
  accept?: boolean;
  /**
   * add the preview's new_grids and new_streets to the territory
   */
  add_streets?: boolean;
  /**
   * the column that a header stands for; empty: ignore it. Remembered once the list is applied
   */
  columns?: {
    [k: string]: string;
  };
  /**
   * confirm of the preview that the clerk has seen
   */
  confirm?: string;
  /**
   * where coordinates came from: wgs84, gcj02 (Amap, Tencent) or bd09 (Baidu)
   */
  datum?: string;
  /**
   * by column: the value for rows that have none
   */
  for_all?: {
    [k: string]: string;
  };
  /**
   * client-generated id; a retry with the same id adds nothing twice
   */
  id?: string;
  /**
   * stations with an older version that are gone for good and are not waited for
   */
  pass_over?: string[];
  /**
   * apply the list without its wrong rows
   */
  skip_wrong?: boolean;
  /**
   * what unknown values stand for. Remembered once the list is applied
   */
  words?: ListWord[];
}
export interface ListWord {
  /**
   * empty: whichever has the word
   */
  column: string;
  /**
   * the id or name of one of the options; - for nothing
   */
  means: string;
  /**
   * as the list has it
   */
  word: string;
}
export interface ListCounts {
  added: number;
  changed: number;
  /**
   * changed rows that take something away
   */
  losing: number;
  same: number;
  skipped: number;
  /**
   * rows with warnings
   */
  warned: number;
  wrong: number;
}
export interface ListHeader {
  /**
   * absent: ignored
   */
  column?: string;
  header: string;
  /**
   * its first value; never an identity number
   */
  sample?: string;
}
export interface ListPreview {
  /**
   * what a header can stand for
   */
  columns: Coded[];
  /**
   * send it with the same file to make exactly these changes; absent: the list cannot be applied as it is
   */
  confirm?: string;
  counts: ListCounts;
  headers: ListHeader[];
  /**
   * values whose meaning was chosen, remembered or assumed; each can be changed
   */
  meanings: ListQuestion[];
  /**
   * required columns that no header stands for
   */
  missing?: string[];
  /**
   * grids of people that the territory lacks, each after the name of its village; add_streets adds them
   */
  new_grids?: string[];
  /**
   * streets of informants that the territory lacks, each after the name of its grid; add_streets adds them
   */
  new_streets?: string[];
  /**
   * about the whole file: skipped lines and sheets, assumptions
   */
  notes: Text[];
  /**
   * by column: everything that a value can stand for
   */
  options: {
    [k: string]: Coded[] | null;
  };
  /**
   * values that the county does not know yet. Column sheet asks whether a sheet is read (the word * answers for all others), and column phone which header is the own number; while these are open, rows have a warning
   */
  questions: ListQuestion[];
  /**
   * wrong rows first, then those that take something away, those with warnings, and the others as in the file
   */
  rows: ListRow[];
}
export interface ListQuestion {
  column: string;
  /**
   * in meanings: the id of an option, or - for nothing
   */
  means?: string;
  /**
   * the likely ones; the preview has all
   */
  options: Coded[];
  /**
   * how many have it
   */
  rows: number;
  word: string;
}
export interface ListRow {
  /**
   * what is added or changed
   */
  changes?: Text[];
  line: number;
  /**
   * what is taken away
   */
  losses?: Text[];
  name: string;
  /**
   * what was assumed; for a wrong row, what to write instead
   */
  notes?: Text[];
  outcome: 'added' | 'changed' | 'same' | 'skipped' | 'wrong';
  sheet?: string;
  /**
   * what deserves a second look, such as a police role
   */
  warnings?: Text[];
  /**
   * name of the station or township
   */
  where?: string;
}
export interface ListProgress {
  /**
   * rows that are applied so far
   */
  done: number;
  failed?: Text;
  finished?: boolean;
  note?: Text;
  /**
   * of done: not in the county's record yet, and in force only when they are
   */
  pending?: number;
  said?: Text;
  /**
   * rows that change something
   */
  total: number;
}
export interface Lost {
  at: string;
  by: string;
  event: string;
  kind:
    | 'raised'
    | 'receipts'
    | 'handed_over'
    | 'escalated'
    | 'street_found'
    | 'village_found'
    | 'relieved'
    | 'concluded'
    | 'incident_read'
    | 'emergency_called'
    | 'registered'
    | 'graded'
    | 'wave'
    | 'accepted'
    | 'declined'
    | 'travel_chosen'
    | 'en_route'
    | 'on_scene'
    | 'released'
    | 'support_requested'
    | 'support_settled'
    | 'clue'
    | 'card_updated'
    | 'corrected'
    | 'assigned'
    | 'note'
    | 'cancel_requested'
    | 'found_reported'
    | 'end_withdrawn'
    | 'end_declined'
    | 'resolved'
    | 'cancelled'
    | 'stood_down'
    | 'acknowledged'
    | 'asked'
    | 'returned'
    | 'level_changed'
    | 'feedback'
    | 'referred'
    | 'replied'
    | 'stepped'
    | 'wished'
    | 'appointed'
    | 'supervised'
    | 'verified'
    | 'followed_up'
    | 'call_waived'
    | 'affected'
    | 'rated'
    | 'judged'
    | 'reopened'
    | 'archived'
    | 'reopen_asked'
    | 'reopen_declined'
    | 'merged'
    | 'unmerged'
    | 'taken_back'
    | 'confirmed'
    | 'led'
    | 'meeting_set'
    | 'sectors_drawn'
    | 'sector_marked'
    | 'sector_given'
    | 'announced'
    | 'reported_back'
    | 'last_seen'
    | 'way_given'
    | 'struck_out'
    | 'messaged'
    | 'mediator_asked'
    | 'published'
    | 'checked_in'
    | 'transferred'
    | 'briefed'
    | 'taken_on'
    | 'described'
    | 'caller_given';
}
export interface MapInForce {
  /**
   * null: none is in force
   */
  map: MapView | null;
}
export interface MapView {
  at: string;
  before?: MapView;
  /**
   * west, south, east, north in degrees
   */
  bounds: [number, number, number, number];
  by: string;
  bytes: number;
  /**
   * attribution that every screen with the map must show
   */
  credit: string;
  /**
   * coordinate system of the tiles; everything else in this API is WGS-84
   */
  datum: 'wgs84' | 'gcj02';
  /**
   * false: this station is still downloading it
   */
  here: boolean;
  /**
   * SHA-256 of the file
   */
  id: string;
  max_zoom: number;
  min_zoom: number;
  /**
   * number of stations that have the complete file
   */
  stations: number;
  title: string;
  type: 'vector' | 'raster';
  /**
   * map version of the papers frame
   */
  version: number;
}
export interface MapPreview {
  /**
   * send it to POST /v1/map/confirm at this station
   */
  confirm: string;
  imported?: Imported;
  map: MapView;
  /**
   * when the preview expires
   */
  until: string;
  /**
   * what it would take away or lacks, and what to know about the files
   */
  warnings: Text[];
}
export interface MediatorView {
  id: string;
  name: string;
}
export interface MediatorsResponse {
  mediators: MediatorView[];
}
export interface MergeCellRequest {
  /**
   * client-generated id; a retry with the same id makes no second change
   */
  id?: string;
  into: string;
}
export interface MeshCell {
  cell: string;
  chain: string;
  depth: number;
  epoch: number;
  error?: string;
  feeds: number;
  fold?: string;
  index: number;
  /**
   * the cell that it was merged into; the record has ended
   */
  into?: string;
  lag: number;
  leader: string;
  pending: number;
  role: string;
  source?: string;
  trouble?: string;
  voters: string[];
}
export interface MeshDisk {
  ballast: boolean;
  error?: string;
  failed: number;
  free: number;
  level: string;
}
export interface MeshGone {
  /**
   * by the clock of the station that reported it
   */
  at: string;
  /**
   * index in the home cell's record; absent: not recorded yet
   */
  entry?: number;
  name: string;
  station: string;
  /**
   * the box that its place has now
   */
  successor?: string;
  why: 'expelled' | 'replaced' | 'left';
}
export interface MeshHeld {
  matters: number;
  /**
   * heap bytes of the process
   */
  memory: number;
  /**
   * open ones, which are in memory; others are loaded on request
   */
  open: number;
}
export interface MeshInfo {
  cells: MeshCell[];
  disk: MeshDisk;
  gone: MeshGone[];
  gossip_key: MeshKey;
  held: MeshHeld;
  members: MeshMember[];
  pid: number;
  report?: StationReport;
  /**
   * of this station and, where a dispatcher watches, of all others
   */
  shortages?: Shortage[];
  station: string;
  traffic: MeshTraffic[];
  /**
   * what the stations page shows for this station
   */
  troubles?: Trouble[];
  version: string;
  /**
   * the troubles in English, with details that stay at this station
   */
  warnings?: string[];
  web: MeshWeb;
  /**
   * the Chinese of each warning and of each cell's trouble, by its English text
   */
  zh?: {
    [k: string]: string;
  };
}
export interface MeshKey {
  /**
   * index of the change in the home cell's record; absent for the first key, or if not recorded yet
   */
  entry?: number;
  generation: number;
}
export interface MeshMember {
  alive: boolean;
  http: string;
  /**
   * reports that it has the complete base map
   */
  map?: boolean;
  mesh: string;
  name: string;
  pid: number;
  /**
   * direct: another station has dialled it at mesh; relayed: it cannot be dialled; unchecked: none has tried, or its program does not check
   */
  reach?: 'direct' | 'relayed' | 'unchecked';
  station: string;
  /**
   * the relays that lead to it
   */
  via?: string[];
}
export interface Shortage {
  station: string;
  /**
   * sms, call, line, webhook, robot or loudspeaker
   */
  way: string;
  /**
   * low or used_up: the day's budget; phones, inputs or lifelines: the share of their unconfirmed alarms is used up; down: the line does not work; card_limit: the SIM card has sent what its operator allows in an hour or a day
   */
  what: string;
}
export interface MeshTraffic {
  in: number;
  out: number;
  protocol: string;
  rate: number;
}
export interface MeshWeb {
  /**
   * when the certificate for browsers expires
   */
  certificate_until?: string;
  /**
   * address for the station's own kiosk
   */
  kiosk?: string;
  url: string;
}
export interface ModemStep {
  name: Text;
  state: 'waiting' | 'running' | 'passed' | 'failed' | 'unsure' | 'skipped';
  /**
   * card, network, volte, text, call, speech, key or ring; of a line: gateway, ringing, picked_up or key
   */
  step: string;
  text: Text;
}
export interface ModemTest {
  /**
   * empty: there was none since the station started
   */
  id: string;
  running: boolean;
  steps: ModemStep[];
}
export interface MonthVillagesResponse {
  /**
   * by tally, the categories whose incidents, if neither void nor cancelled, are its denominator; absent: all
   */
  bases: {
    [k: string]: string[] | null;
  };
  /**
   * this station lacks the record of some of them
   */
  partial?: boolean;
  /**
   * those wholly in the reader's area
   */
  villages: VillageMonth[];
}
export interface VillageMonth {
  /**
   * people: a grid worker, grid leader, informant or cadre; grids: one, with or without a border; way: a box, or a report code that phones can open
   */
  lacks: ('people' | 'grids' | 'way')[];
  matters: number;
  name: string;
  /**
   * as in the figures
   */
  tallies?: {
    [k: string]: number;
  };
  township: string;
  /**
   * now, whatever the month: by /v1/silence for the kiosk's first alarm, the first wave is not heard in all of it
   */
  unheard?: boolean;
  /**
   * as in the figures; a village with nothing else has no records
   */
  unvisited?: number;
}
export interface MoveView {
  /**
   * kinds of station where it is allowed; absent: all
   */
  at?: string[];
  by: string[];
  /**
   * the field that it decides; absent: it decides nothing
   */
  field?: string;
  /**
   * statuses in which it is possible; absent: all open ones
   */
  from?: (
    | 'reported'
    | 'registered'
    | 'graded'
    | 'returned'
    | 'reopened'
    | 'dispatched'
    | 'handling'
    | 'resolved'
    | 'void'
    | 'cancelled'
    | 'merged'
    | 'verified'
    | 'followed_up'
    | 'judged'
    | 'archived'
  )[];
  kind:
    | 'raised'
    | 'receipts'
    | 'handed_over'
    | 'escalated'
    | 'street_found'
    | 'village_found'
    | 'relieved'
    | 'concluded'
    | 'incident_read'
    | 'emergency_called'
    | 'registered'
    | 'graded'
    | 'wave'
    | 'accepted'
    | 'declined'
    | 'travel_chosen'
    | 'en_route'
    | 'on_scene'
    | 'released'
    | 'support_requested'
    | 'support_settled'
    | 'clue'
    | 'card_updated'
    | 'corrected'
    | 'assigned'
    | 'note'
    | 'cancel_requested'
    | 'found_reported'
    | 'end_withdrawn'
    | 'end_declined'
    | 'resolved'
    | 'cancelled'
    | 'stood_down'
    | 'acknowledged'
    | 'asked'
    | 'returned'
    | 'level_changed'
    | 'feedback'
    | 'referred'
    | 'replied'
    | 'stepped'
    | 'wished'
    | 'appointed'
    | 'supervised'
    | 'verified'
    | 'followed_up'
    | 'call_waived'
    | 'affected'
    | 'rated'
    | 'judged'
    | 'reopened'
    | 'archived'
    | 'reopen_asked'
    | 'reopen_declined'
    | 'merged'
    | 'unmerged'
    | 'taken_back'
    | 'confirmed'
    | 'led'
    | 'meeting_set'
    | 'sectors_drawn'
    | 'sector_marked'
    | 'sector_given'
    | 'announced'
    | 'reported_back'
    | 'last_seen'
    | 'way_given'
    | 'struck_out'
    | 'messaged'
    | 'mediator_asked'
    | 'published'
    | 'checked_in'
    | 'transferred'
    | 'briefed'
    | 'taken_on'
    | 'described'
    | 'caller_given';
  /**
   * the reporter and the kiosk that raised it may do it, too
   */
  own: boolean;
}
export interface MySlotsResponse {
  slots: ShownSlot[];
}
export interface NamesResponse {
  /**
   * for dispatchers: people of the register who have no role at present; incidents and rosters still name them
   */
  former?: FormerPerson[];
  /**
   * what it takes to tell them from others of their names: those whose home has the same name, and one more
   */
  namesakes?: PersonView[];
  people: PersonView[];
}
export interface NewDeviceFrame {
  /**
   * to end it at POST /v1/people/{person}/end
   */
  device: string;
  let_in: string;
  name?: string;
  type: 'new_device';
}
export interface NewPushAddressRequest {
  /**
   * for admins: stations with an older version that are gone for good and are not waited for
   *
   * @maxItems 100
   */
  pass_over?: string[];
}
export interface NewPushAddressResponse {
  /**
   * one to three, the best first; the app shows an alarm once, however many deliver it
   */
  addresses: PushLocation[];
  /**
   * ending this device ends the address
   */
  device: string;
  /**
   * the secret: whoever has it gets the person's alarms and can answer them
   */
  topic: string;
}
export interface PushLocation {
  /**
   * ntfy://…, which subscribes in the app
   */
  link: string;
  /**
   * the person's own village station, for its Wi-Fi when the uplink is gone
   */
  local: boolean;
  /**
   * of the station
   */
  name: string;
  server: string;
  station: string;
  /**
   * server and topic
   */
  url: string;
}
export interface NotJoinedPerson {
  id: string;
  name: string;
  phone?: string;
  roles: string[];
  /**
   * the end of the person's unused slip of this station
   */
  slip_until?: string;
}
export interface NotJoinedResponse {
  /**
   * stations that could not name everybody whom they let in: down, running an older program, or with a full list of devices
   */
  unsure: StationName[];
  /**
   * the homes of people who have not joined, by township and in the county's order, never by number
   */
  villages: NotJoinedVillage[];
}
export interface NotJoinedVillage {
  /**
   * what its slips open; absent: there is no address that phones can open, and no slips are printed
   */
  address?: string;
  id: string;
  name: string;
  people: NotJoinedPerson[];
  /**
   * the address is that of a station on the internet; otherwise phones may have to be in the county's own network
   */
  public: boolean;
  township: string;
}
export interface NoticeRequest {
  /**
   * client-generated id; a retry with the same id posts no second notice
   */
  id?: string;
  /**
   * may be left out
   */
  kind?: 'published';
  until: string;
  words: string;
}
export interface Outline {
  id: string;
  kind: 'county' | 'township' | 'village' | 'grid' | 'street';
  name: string;
  /**
   * rings of all polygons, including holes; longitude and latitude in WGS-84
   */
  rings: (([number, number] | null)[] | null)[];
}
export interface PagesResponse {
  /**
   * the oldest first; fewer than asked for where the list ends
   */
  pages: ShownPage[];
}
export interface ShownPage {
  /**
   * as in earlier; if it differs, the incident has changed in between
   */
  digest: string;
  thread?: ShownWord[];
  timeline?: ShownLine[];
}
export interface PairRequest {
  /**
   * the nine digits on the box's screen; spaces, dashes and full-width digits are accepted
   */
  code: string;
  /**
   * one of those that GET /v1/stations lists as planned, but no police post or centre
   */
  station: string;
}
export interface Paired {
  name: string;
  /**
   * the id under which GET /v1/stations will list the box; after an earlier box of that village it has a suffix
   */
  station: string;
}
export interface PatchFrame {
  cell: string;
  /**
   * as in an incident frame
   */
  cursor?: string;
  incident: PatchedIncident;
  /**
   * a JSON Patch (RFC 6902) for the incident
   */
  patch: PatchStep[];
  type: 'patch';
}
export interface PatchedIncident {
  caller?: Caller;
  id: string;
  kept_description?: Description;
  /**
   * event kinds that the viewer may add now; absent for people called to an alarm who have not taken part yet: they may answer it and add clues
   */
  may?: (
    | 'raised'
    | 'receipts'
    | 'handed_over'
    | 'escalated'
    | 'street_found'
    | 'village_found'
    | 'relieved'
    | 'concluded'
    | 'incident_read'
    | 'emergency_called'
    | 'registered'
    | 'graded'
    | 'wave'
    | 'accepted'
    | 'declined'
    | 'travel_chosen'
    | 'en_route'
    | 'on_scene'
    | 'released'
    | 'support_requested'
    | 'support_settled'
    | 'clue'
    | 'card_updated'
    | 'corrected'
    | 'assigned'
    | 'note'
    | 'cancel_requested'
    | 'found_reported'
    | 'end_withdrawn'
    | 'end_declined'
    | 'resolved'
    | 'cancelled'
    | 'stood_down'
    | 'acknowledged'
    | 'asked'
    | 'returned'
    | 'level_changed'
    | 'feedback'
    | 'referred'
    | 'replied'
    | 'stepped'
    | 'wished'
    | 'appointed'
    | 'supervised'
    | 'verified'
    | 'followed_up'
    | 'call_waived'
    | 'affected'
    | 'rated'
    | 'judged'
    | 'reopened'
    | 'archived'
    | 'reopen_asked'
    | 'reopen_declined'
    | 'merged'
    | 'unmerged'
    | 'taken_back'
    | 'confirmed'
    | 'led'
    | 'meeting_set'
    | 'sectors_drawn'
    | 'sector_marked'
    | 'sector_given'
    | 'announced'
    | 'reported_back'
    | 'last_seen'
    | 'way_given'
    | 'struck_out'
    | 'messaged'
    | 'mediator_asked'
    | 'published'
    | 'checked_in'
    | 'transferred'
    | 'briefed'
    | 'taken_on'
    | 'described'
    | 'caller_given'
  )[];
  /**
   * by report: how to ring the reporters who agreed to be rung by whoever has it in hand
   */
  numbers?: {
    [k: string]: Caller;
  };
  /**
   * what the viewer can take back with taken_back, the latest last
   */
  undo?: ShownUndo[];
  /**
   * something was taken back, and no post or centre has opened or cancelled the incident upon that yet
   */
  undoing?: boolean;
  /**
   * the work has ended, and the viewer may do this next step
   */
  waiting?: 'verify' | 'follow_up' | 'reopen';
}
export interface PatchStep {
  op: 'add' | 'remove' | 'replace';
  /**
   * a JSON Pointer (RFC 6901)
   */
  path: string;
  value?: unknown;
}
export interface PeopleResponse {
  /**
   * for dispatchers: people of the register who have no role at present; incidents and rosters still name them
   */
  former?: FormerPerson[];
  people: PersonView[];
}
export interface PersonChangeResponse {
  again: boolean;
  dropped?: Dropped;
  event: string;
  incident: string;
  kept: Kept;
  person: string;
  /**
   * of a report from a kiosk or a resident's phone: four digits that unlock it at the kiosk. Show them to the reporter only
   */
  pin?: string;
  sent: number;
}
export interface PersonResponse {
  devices: DeviceView[];
  /**
   * for admins: has no role at present
   */
  ended?: boolean;
  /**
   * for admins: roles with area and period
   */
  grants?: Grant[];
  /**
   * ids of the person's own grids
   */
  grids?: string[];
  home: string;
  id: string;
  /**
   * for admins: the home address, if a call from the person's number is a call for help
   */
  lifeline?: string;
  login?: string;
  name: string;
  /**
   * for cadres and grid leaders: of their station, but their area does not let them invite this person
   */
  outside_area?: boolean;
  phone?: string;
  roles: string[];
  /**
   * the asker is this person, and in this county nobody changes his own roles or station
   */
  roles_fixed?: boolean;
  skills?: string[];
  /**
   * for admins: changes with the person; a change may name it
   */
  version?: string;
  work?: PersonWork;
}
export interface PersonWork {
  /**
   * departments that have nobody else, in the county or for some place
   */
  departments?: string[];
  /**
   * open incidents that wait for the person, of those that this station has and the asker may see
   */
  incidents: number;
  /**
   * planned shifts that are not over
   */
  shifts: number;
}
export interface PhoneRequest {
  /**
   * your registered phone number
   */
  phone: string;
}
export interface PhotoResponse {
  /**
   * names the photo or voice message in events
   */
  sha256: string;
}
export interface PhraseList {
  /**
   * further phrases that only a telephone line says
   */
  calls?: PhraseView[];
  /**
   * stations that must be upgraded before anything can be recorded
   */
  older?: string[];
  phrases: PhraseView[];
  /**
   * maximum length of a recording
   */
  seconds: number;
  /**
   * the words of warnings, for lines and loudspeakers
   */
  warnings?: PhraseView[];
}
export interface PhraseView {
  id: string;
  /**
   * of the category or area, in Chinese; empty for the closing phrase
   */
  name: string;
  /**
   * no telephone line is used without it; for a word of warnings, not for those that need it
   */
  needed?: boolean;
  part: 'category' | 'place' | 'closing';
  /**
   * of its recording
   */
  sha256?: string;
  /**
   * waiting: a change is not on the record yet; not_here: this station lacks the file; renamed and unused recordings are not said
   */
  state: 'missing' | 'waiting' | 'recorded' | 'not_here' | 'renamed' | 'unused';
  /**
   * name of the township in which a village lies
   */
  within?: string;
  /**
   * which of the calls' own phrases this is; it then names no category, although its part says so
   */
  word?:
    | 'police'
    | 'keys'
    | 'end'
    | 'drill'
    | 'support'
    | 'said_fine'
    | 'noted'
    | 'help_heard'
    | 'warning_keys'
    | 'warning_move'
    | 'warning_silent'
    | 'warning_changed'
    | 'warning_over'
    | 'warning_holds'
    | 'warning_noted'
    | 'warning_red'
    | 'warning_orange'
    | 'warning_yellow'
    | 'warning_blue'
    | 'warning_flood'
    | 'warning_flash_flood'
    | 'warning_rainstorm'
    | 'warning_landslide'
    | 'warning_typhoon'
    | 'warning_gale'
    | 'warning_snow'
    | 'warning_cold'
    | 'warning_heat'
    | 'warning_forest_fire'
    | 'warning_sandstorm'
    | 'warning_drought'
    | 'warning_lightning'
    | 'warning_hail'
    | 'warning_frost'
    | 'warning_fog'
    | 'warning_haze'
    | 'warning_road_ice'
    | 'warning_other';
}
export interface PlaceStationRequest {
  cell: string;
  /**
   * client-generated id; a retry with the same id makes no second change
   */
  id?: string;
}
export interface PlanRosterRequest {
  from: string;
  /**
   * client-generated id; a retry with the same id makes no second plan
   */
  id?: string;
  post: string;
  /**
   * @maxItems 100
   */
  slots: Item[];
  until: string;
}
export interface PongFrame {
  server_time: string;
  /**
   * this frame answers no ping: the station's time has stepped, or has become known or unknown
   */
  time_changed?: boolean;
  /**
   * as in welcome
   */
  time_unknown?: boolean;
  type: 'pong';
}
export interface PositionView {
  /**
   * metres; absent: not given
   */
  accuracy?: number;
  at: string;
  /**
   * the person set it on the map
   */
  by_hand?: boolean;
  /**
   * no longer shared
   */
  gone?: boolean;
  /**
   * in a frame with lag: with the person's first position, and when it changes
   */
  name?: string;
  person: string;
  place?: Point;
  /**
   * latest answer to the open incident that the person works on
   */
  step?: 'accepted' | 'declined' | 'en_route' | 'on_scene' | 'released';
}
export interface PositionsFrame {
  /**
   * seconds for which the stations may hold back the next position of these people; absent for dispatchers, who get each at once
   */
  lag?: number;
  positions: PositionView[];
  type: 'positions';
}
export interface PrintSlipsRequest {
  /**
   * for how many days the slips are valid, today included: 1 to 14; absent: 14
   */
  days?: number;
  /**
   * of GET /v1/slips, at most 5000
   */
  people: [string, ...string[]];
  /**
   * how many of them have an unused slip, which becomes void; with another number the answer is 409 slips_changed
   */
  voids?: number;
}
export interface Problem {
  /**
   * stable code for programs
   */
  code: string;
  /**
   * send it with the same text to accept the losses
   */
  confirm?: string;
  /**
   * what is wrong
   */
  detail: string;
  /**
   * what to do about it
   */
  do?: string;
  /**
   * all mistakes, if there are several
   */
  errors?: Fault[];
  factor?: FactorSetup;
  /**
   * the valid values
   */
  known?: string[];
  /**
   * what new rules or a new territory would take away
   */
  losses?: Loss[];
  lost?: Lost;
  /**
   * what is required, each as what: which: steps and evidence, roles and stations that may do it, or statuses in which it is possible
   */
  missing?: string[];
  preview?: MapPreview;
  /**
   * the HTTP status
   */
  status: number;
  /**
   * the HTTP status in words
   */
  title: string;
  /**
   * link to the explanation of the code
   */
  type: string;
  /**
   * the invalid field, e.g. body.place.lon
   */
  where?: string;
  /**
   * what is wrong and what to do, in Chinese
   */
  zh?: string;
}
export interface PublicBoard {
  /**
   * the latest first
   */
  months: BoardMonth[];
  /**
   * this station knows only a part of the county; other posts and centres have the other townships
   */
  partial?: boolean;
  townships: BoardRow[];
}
export interface RaiseRequest {
  /**
   * answers to the category's guided questions, by question; invalid ones are dropped
   */
  answers?: {
    [k: string]: string;
  };
  /**
   * whether 110 was called, or the case number it gave
   */
  called_110?: boolean | string;
  caller?: CallerGiven;
  /**
   * dispatchers only: send text messages for a drill as well; otherwise a drill only reaches connected devices
   */
  carry?: boolean;
  /**
   * a category of GET /v1/rules
   */
  category: string;
  drill?: boolean;
  /**
   * dispatchers only; default: the category's grade
   */
  grade?: 1 | 2 | 3 | 4;
  /**
   * client-generated id; a retry with the same id raises no second alert. Use a random UUID: whoever guesses the id of a sealed or silent report can find out who made it
   */
  id?: string;
  /**
   * dispatchers only: the open alarm that this is another report of. The report is merged into it and calls nobody; if it cannot be merged, it is an alert of its own
   */
  into?: string;
  note?: string;
  /**
   * the incident during which this one was found: a round, a visit
   */
  of?: string;
  /**
   * dispatchers only: case number of another service
   */
  outside_number?: string;
  /**
   * it is not happening now: a report that is sealed, by its category or its answers, then sounds at the desk only
   */
  over?: boolean;
  place?: PlaceForm;
  /**
   * raised under coercion: no sound or light at this station
   */
  silent?: boolean;
  source?: 'kiosk' | 'patrol' | 'phone' | 'counter' | 'resident';
  /**
   * residents only: the station that the scanned code names. The report is that station's; an unknown one is ignored
   */
  station?: string;
  wished?: Wished;
}
export interface Wished {
  at: string;
  until?: string;
  words?: string;
}
export interface ReadsResponse {
  reads: ReadView[];
}
export interface ReceiptsFrame {
  answered: number;
  incident: string;
  opened: number;
  reached: number;
  sent: number;
  type: 'receipts';
  wave: number;
}
export interface RefusedFrame {
  at?: string;
  /**
   * who made the decision that came first
   */
  by?: string;
  code: string;
  event: string;
  incident: string;
  /**
   * the decision that came first
   */
  lost?: string;
  /**
   * for lacking: what the category requires first, each as what: which
   */
  missing?: string[];
  reason: string;
  type: 'refused';
}
export interface RegisterResponse {
  /**
   * how many match at each home, in that order
   */
  homes: HomeCount[];
  /**
   * the first who match, by home in the order of GET /v1/stations
   */
  people: PersonView[];
}
export interface RemedyResponse {
  /**
   * never given
   */
  digits?: string;
  inviter?: StationName;
  /**
   * never given; older programs answered with an invitation
   */
  link?: string;
  /**
   * how to get an invitation
   */
  remedy: string;
  /**
   * never given
   */
  until?: string;
}
export interface Report {
  all: Figures;
  as_of: Standpoint[];
  coverage: Cover[];
  /**
   * drills, which are not counted
   */
  drills: number;
  /**
   * duplicates, which are not counted
   */
  duplicates: number;
  /**
   * sealed categories, if the reader has no access to them; not included in other figures
   */
  few: Few[];
  groupings: Grouping[];
  /**
   * the reader is limited to areas, and only those are counted
   */
  limited?: boolean;
  /**
   * the stations where an alarm reached a device, sorted
   */
  reached?: string[];
  /**
   * sealed incidents that the other figures leave out, rounded down to a multiple of five; absent: fewer than five, perhaps none
   */
  sealed_at_least?: number;
  /**
   * names of the groups by station, also of stations that are gone
   */
  station_names?: {
    [k: string]: string;
  };
}
export interface Standpoint {
  cell: string;
  epoch: number;
  index: number;
}
export interface RestartBox {
  /**
   * restart the whole machine, not only the program; refused unless its status says reboots
   */
  machine?: boolean;
  /**
   * from its status; if that run has ended, nothing is done
   */
  run: string;
}
export interface RetireRequest {
  /**
   * replace: the box is dead, or is to be reset and used again; expel: it is stolen or lost
   */
  how: 'replace' | 'expel';
  /**
   * the station's name, typed as a confirmation
   */
  name: string;
}
export interface Retirement {
  alive: boolean;
  /**
   * what follows if it is expelled
   */
  expel?: Text[];
  /**
   * the latest first
   */
  former?: FormerBox[];
  name: string;
  obstacle?: Trouble;
  /**
   * what is open there, or was when it was retired; it is no obstacle
   */
  open?: Text[];
  /**
   * the id by which its village is paired again; absent: it is not in the county's list
   */
  place?: string;
  /**
   * what follows if it is replaced or reset
   */
  replace?: Text[];
  /**
   * absent: it is in service
   */
  retired?: 'expelled' | 'replaced' | 'left';
  station: string;
  /**
   * who loses a push address if it is expelled
   */
  unrung?: Unrung[];
}
export interface Unrung {
  /**
   * who made the lost addresses for the person
   */
  makers?: string[];
  person: string;
  what: Text;
}
export interface Review {
  category: string;
  /**
   * somebody other than the handler has checked the result
   */
  checked?: boolean;
  /**
   * absent: it was reopened upon a request, and is being worked on
   */
  closed_on?: string;
  departments?: string[];
  facility?: ReviewFacility;
  /**
   * its latest round was resolved within the limit; absent: there is none
   */
  in_time?: boolean;
  /**
   * names it in requests; it is not the incident's id, from which the number on the receipt follows
   */
  key: string;
  /**
   * the viewer may ask to reopen it now
   */
  may_ask?: boolean;
  /**
   * one of the category's codes
   */
  outcome?: string;
  /**
   * without the hour, which would tell who stood at the kiosk
   */
  reported_on: string;
  request?: ReviewRequest;
}
export interface ReviewFacility {
  /**
   * those that are one of a question's choices
   */
  answers?: {
    [k: string]: string;
  };
  grid?: string;
  /**
   * the territory's nearest, within 200 m
   */
  landmark?: string;
  point?: Point;
}
export interface ReviewRequest {
  /**
   * why the desk declined
   */
  answer?: string;
  /**
   * since when it is in this state
   */
  on: string;
  /**
   * for whoever asked
   */
  reason?: string;
  state: 'waiting' | 'reopened' | 'declined';
}
export interface ReviewsResponse {
  /**
   * some may be missing: this station does not follow your village's cell, could not read its disk, or has more than one answer holds
   */
  incomplete?: boolean;
  reviews: Review[];
}
export interface RoleView {
  /**
   * the shipped role as which it counts: whoever has the one may do and see what the other may
   */
  as: string;
  id: string;
  name: Text;
  /**
   * with the parameter incident: this department has nobody for it
   */
  unstaffed?: boolean;
}
export interface RosterResponse {
  flaws: ShownFlaw[];
  from: string;
  /**
   * posts, centres, and other stations with a roster
   */
  posts: string[];
  slots: ShownSlot[];
  until: string;
}
export interface ShownFlaw {
  from: string;
  /**
   * for twice: the other post, if different
   */
  other?: string;
  /**
   * for twice: the person
   */
  person?: string;
  post: string;
  until: string;
  what: 'unmanned' | 'no_dispatcher' | 'twice';
}
export interface Route {
  by: 'foot' | 'ride' | 'drive';
  /**
   * longitude and latitude in WGS-84; at most 2,000 points
   */
  line: ([number, number] | null)[];
  metres: number;
  minutes: number;
  /**
   * false: estimated from the straight line
   */
  road: boolean;
}
export interface RuleEdit {
  /**
   * take and decline are for the section offers
   */
  do: 'set' | 'add' | 'remove' | 'take' | 'decline';
  /**
   * set: id or Chinese label of the field; for a list its id with .add, .remove or .up, and an item as the value
   */
  field?: string;
  /**
   * add: the category that is copied
   */
  from?: string;
  /**
   * id of the row; add: the new one's, in small letters, digits and _
   */
  row: string;
  section: 'categories' | 'clocks' | 'rounds' | 'roles' | 'retention' | 'controller' | 'sign_in' | 'offers';
  /**
   * set: as RuleField.value, or as people write it: 1.5公里, 15秒, 网格员; add: the name
   */
  value?: string;
}
export interface RuleField {
  choices?: string;
  /**
   * the field that is emptied when this one is given
   */
  excludes?: string;
  group?: 'alarm' | 'card' | 'asks' | 'steps' | 'codes' | 'refers' | 'clocks' | 'english' | 'when' | 'who';
  /**
   * an item's fields begin with the ids of its list and itself: asks.where.name.zh
   */
  id: string;
  kind: 'text' | 'number' | 'duration' | 'time' | 'rings' | 'one' | 'several' | 'flag' | 'list';
  label: Text;
  shown: Text;
  /**
   * durations as 15s, 10m, 2h, 3d; rings as 800m,3km,county; lists with commas; a flag as true; empty: not given
   */
  value: string;
}
export interface RuleMistake {
  field?: string;
  row?: string;
  section?: string;
  what: Text;
  where: Text;
}
export interface RuleOffer {
  does: Text[];
  /**
   * the row of an edit that takes or declines it
   */
  id: string;
  /**
   * a declined one can still be taken; taken: by an edit that is not saved yet
   */
  state: 'open' | 'declined' | 'taken';
  title: Text;
  warning?: Text;
}
export interface RuleOffers {
  offers: RuleOffer[];
}
export interface RuleRow {
  fields: RuleField[];
  /**
   * of a round: who would go, a line for each of its places
   */
  goes?: Text[];
  id: string;
  /**
   * what the row has besides its fields
   */
  notes?: Text[];
  section: string;
  title: Text;
  /**
   * of a round: where it would not work yet; it can be saved all the same
   */
  warnings?: Text[];
}
export interface RulesForm {
  /**
   * by RuleField.choices
   */
  choices: {
    [k: string]: Coded[] | null;
  };
  /**
   * from the rules in force
   */
  differences: Text[];
  /**
   * if it is another version, the text cannot be saved: send the edits again without a text
   */
  in_force: number;
  /**
   * while there are any, the text must not be saved: it may lack an edit
   */
  mistakes: RuleMistake[];
  /**
   * as GET /v1/rules/offers, after the edits
   */
  offers?: RuleOffer[];
  rows: RuleRow[];
  /**
   * the YAML with the edits, for POST /v1/rules
   */
  text: string;
  /**
   * the version that the text was made from
   */
  version: number;
}
export interface RulesFormRequest {
  /**
   * applied in this order
   */
  edits?: RuleEdit[];
  /**
   * the YAML to edit; absent: the rules in force
   */
  text?: string;
}
export interface RulesResponse {
  categories: CategoryView[];
  /**
   * categories that only earlier versions had; incidents from then still name them
   */
  former?: Coded[];
  moves: MoveView[];
  /**
   * roles of the county's own, besides the shipped ones
   */
  roles: RoleView[];
  /**
   * skills that people can have
   */
  skills: Coded[];
  /**
   * results that reports count besides
   */
  tallies: TallyView[];
  version: number;
}
export interface TallyView {
  id: string;
  name: Text;
  none?: Text;
}
export interface SectorOffer {
  sector?: ShownSector;
  /**
   * no sector is free, and others search this one already
   */
  shared?: boolean;
}
export interface SecurityKeyResponse {
  /**
   * options for the browser
   */
  public_key: unknown;
}
export interface WelcomeFrame {
  /**
   * per cell, the cursor that the following incident frames resume from; a cell that is missing starts from the beginning
   */
  cursors: {
    [k: string]: string;
  };
  /**
   * position frames may have accuracy, age and by_hand; older stations refuse them
   */
  fixes?: boolean;
  kiosk: boolean;
  server_time: string;
  session: PersonInfo;
  /**
   * if this connection fails, wait a random time of up to this many milliseconds before reconnecting, so that not everybody does at once
   */
  spread_ms: number;
  station: string;
  /**
   * the station only guesses server_time: show no age and no time left
   */
  time_unknown?: boolean;
  type: 'welcome';
}
export interface StoodDownFrame {
  /**
   * the person searched for was found
   */
  found?: boolean;
  incident: string;
  /**
   * merged: the incident that the search continues as, for everybody who heard, accepted or was assigned
   */
  into?: string;
  /**
   * what ended it: stood_down, resolved, cancelled or registered (void); merged: it continues as into; released: enough people are coming; absent: the person may not see the incident any more
   */
  kind?:
    | 'raised'
    | 'receipts'
    | 'handed_over'
    | 'escalated'
    | 'street_found'
    | 'village_found'
    | 'relieved'
    | 'concluded'
    | 'incident_read'
    | 'emergency_called'
    | 'registered'
    | 'graded'
    | 'wave'
    | 'accepted'
    | 'declined'
    | 'travel_chosen'
    | 'en_route'
    | 'on_scene'
    | 'released'
    | 'support_requested'
    | 'support_settled'
    | 'clue'
    | 'card_updated'
    | 'corrected'
    | 'assigned'
    | 'note'
    | 'cancel_requested'
    | 'found_reported'
    | 'end_withdrawn'
    | 'end_declined'
    | 'resolved'
    | 'cancelled'
    | 'stood_down'
    | 'acknowledged'
    | 'asked'
    | 'returned'
    | 'level_changed'
    | 'feedback'
    | 'referred'
    | 'replied'
    | 'stepped'
    | 'wished'
    | 'appointed'
    | 'supervised'
    | 'verified'
    | 'followed_up'
    | 'call_waived'
    | 'affected'
    | 'rated'
    | 'judged'
    | 'reopened'
    | 'archived'
    | 'reopen_asked'
    | 'reopen_declined'
    | 'merged'
    | 'unmerged'
    | 'taken_back'
    | 'confirmed'
    | 'led'
    | 'meeting_set'
    | 'sectors_drawn'
    | 'sector_marked'
    | 'sector_given'
    | 'announced'
    | 'reported_back'
    | 'last_seen'
    | 'way_given'
    | 'struck_out'
    | 'messaged'
    | 'mediator_asked'
    | 'published'
    | 'checked_in'
    | 'transferred'
    | 'briefed'
    | 'taken_on'
    | 'described'
    | 'caller_given';
  /**
   * the police deal with it, and the person may not see it any more
   */
  police?: boolean;
  provisional: boolean;
  type: 'stood_down';
  /**
   * merged: treat waves of into up to this one as heard
   */
  wave?: number;
}
export interface WithdrawnFrame {
  incident: string;
  type: 'withdrawn';
}
export interface WarningsFrame {
  type: 'warnings';
}
export interface StationsFrame {
  stations: StationView[];
  type: 'stations';
}
export interface StationView {
  alive: boolean;
  cell: string;
  /**
   * latest data format that its program supports; a page offers what all stations support
   */
  format?: number;
  id: string;
  kind: string;
  /**
   * it has a modem or a telephone line, and takes calls; it knows a caller if it is a post, a centre or the caller's home
   */
  modem?: boolean;
  name: string;
  place?: Point;
  /**
   * when its alive state last changed
   */
  seen_at: string;
  self: boolean;
  township: string;
  /**
   * address of its pages and API
   */
  url: string;
}
export interface StationsPatchFrame {
  /**
   * a JSON Patch (RFC 6902) for the stations frame, as the frames of this connection have left it
   */
  patch: PatchStep[];
  type: 'stations_patch';
}
export interface SetBellRequest {
  /**
   * for admins: stations with an older version that are gone for good and are not waited for
   *
   * @maxItems 100
   */
  pass_over?: string[];
  rest: RestView;
}
export interface SetBoxDevices {
  /**
   * the id of a choice in its status; absent: it stays
   */
  loudspeaker?: string;
  /**
   * the id of a choice in its status; absent: it stays
   */
  modem?: string;
}
export interface SetConfigRequest {
  /**
   * accepts what the change takes away: confirm of the answer that listed it
   */
  confirm?: string;
  /**
   * client-generated id; a retry with the same id makes no second change
   */
  id?: string;
  text: string;
}
export interface SetMapResponse {
  again: boolean;
  dropped?: Dropped;
  event: string;
  imported?: Imported;
  incident: string;
  kept: Kept;
  /**
   * of a report from a kiosk or a resident's phone: four digits that unlock it at the kiosk. Show them to the reporter only
   */
  pin?: string;
  sent: number;
}
export interface SetSettings {
  login?: BrokerLogin;
  settings: StationSettings;
  was?: StationSettings;
}
export interface StationSettings {
  /**
   * mqtt://HOST:PORT, without user and password
   */
  broker?: string;
  calls_per_day?: number;
  card_per_day?: number;
  card_per_hour?: number;
  /**
   * of a post or centre; every station gets it
   */
  duty_number?: string;
  /**
   * for inputs, such as 0.0.0.0:8071
   */
  listen?: string;
  per_warning?: number;
  sms_per_day?: number;
  /**
   * of a box. True: it is named, and votes when its cell needs it; false: it gives up its vote; absent: it keeps a vote that it has
   */
  voter?: boolean;
}
export interface SettingsForm {
  settings: StationSettings;
  usual: StationSettings;
}
export interface ShownLandmark {
  /**
   * degrees clockwise from north; only beside metres
   */
  bearing?: number;
  kind: 'hydrant' | 'pond' | 'aed';
  /**
   * in a straight line; absent: it lies within the uncertainty of the place
   */
  metres?: number;
  /**
   * absent: it has none of its own
   */
  name?: string;
  place: Point;
}
export interface ShownNearby {
  /**
   * by kind in the order of the rules, the nearest first
   */
  landmarks: ShownLandmark[];
  /**
   * the place is uncertain, so metres are rounded to hundreds and the order is a guess
   */
  rough?: boolean;
  /**
   * measured from where the person looked for was last seen, not from the incident's place
   */
  seen?: boolean;
}
export interface SignInForm {
  /**
   * with login: result of navigator.credentials.get, see POST /v1/session/key
   */
  assertion?: {
    [k: string]: unknown;
  };
  card?: string;
  /**
   * of GET /v1/entry
   */
  challenge?: string;
  /**
   * with kiosk: the page's public key (SPKI); the page gets a card, to use another station while this one is down
   */
  key?: string;
  /**
   * open the session of this station's own kiosk
   */
  kiosk?: boolean;
  /**
   * or phone number, or a unique name
   */
  login?: string;
  /**
   * with a password, if the county demands a second factor: the code from the authenticator app
   */
  otp?: string;
  /**
   * with otp, to set the second factor up: the secret of the problem otp_setup
   */
  otp_secret?: string;
  password?: string;
  /**
   * demo: id of a person of GET /v1/people
   */
  person?: string;
  /**
   * open the session of a resident's phone, without an account: a random secret that the phone made and keeps. The same secret finds the phone's reports again
   */
  resident?: string;
  /**
   * r and s, 64 bytes, as WebCrypto returns them
   */
  signature?: string;
  /**
   * for a kiosk: a random secret. Sessions with the same one share their reports, at any station. Default: that of the token in Authorization, else a new one
   */
  visit?: string;
}
export interface SilenceMap {
  /**
   * false: the category has no alarm, and calls nobody
   */
  alarm: boolean;
  at: string;
  category: string;
  /**
   * stations that did not report who is connected
   */
  mute: string[];
  spots: SilentSpot[];
  /**
   * township and name of each village without a position: alarms cannot find its people
   */
  unplaced?: string[];
}
export interface SilentSpot {
  /**
   * later: only a wider wave reaches somebody
   */
  hearing: 'heard' | 'later' | 'silent' | 'unknown';
  kind: 'grid' | 'landmark' | 'station';
  name: string;
  place: Point;
  /**
   * radius of the place in metres
   */
  radius?: number;
  /**
   * later: radius in metres of the first wave that does
   */
  ring?: number;
}
export interface SimilarResponse {
  /**
   * incidents merged into this one, with later events
   */
  merged: Shown[];
  similar: SimilarIncident[];
}
export interface Slip {
  /**
   * to print as a QR code; it is given only this once
   */
  link: string;
  name: string;
  person: string;
  /**
   * the last four digits of the telephone number, if somebody else of the village has the same name
   */
  phone_end?: string;
}
export interface SlipsResponse {
  county: string;
  /**
   * as in GET /v1/slips
   */
  unsure: StationName[];
  /**
   * the midnight after the last day, in the county's time
   */
  until: string;
  villages: VillageSlips[];
}
export interface VillageSlips {
  id: string;
  name: string;
  slips: Slip[];
  township: string;
}
export interface StaffingResponse {
  /**
   * the roles of the people whose own grid it is
   */
  grids: {
    [k: string]: string[] | null;
  };
  /**
   * the roles of the people who are at home there
   */
  homes: {
    [k: string]: string[] | null;
  };
}
export interface StartHandoverRequest {
  /**
   * client-generated id; a retry with the same id starts no second hand-over
   */
  id?: string;
  withdrawn?: boolean;
}
export interface StartModemTest {
  /**
   * the number of the telephone in the admin's hand; it is neither logged nor stored
   */
  phone: string;
}
export interface StationChanged {
  /**
   * false: too few stations are in reach, and the change takes effect once the record has it
   */
  recorded: boolean;
  station: ListedStation;
  /**
   * what looks like a mistake, although it was saved
   */
  warnings?: Text[];
}
export interface StationsResponse {
  /**
   * villages and stations that have no box yet; they can be people's homes
   */
  planned?: StationView[];
  /**
   * for the id of each replaced box, the box that its place has now
   */
  replaced?: {
    [k: string]: string;
  };
  stations: StationView[];
}
export interface Street {
  /**
   * ids of all grids of its village
   */
  grids: string[];
  id: string;
  /**
   * without that of its village
   */
  name: string;
  /**
   * its name
   */
  village: string;
}
export interface Submitted {
  again: boolean;
  dropped?: Dropped;
  event: string;
  incident: string;
  kept: Kept;
  /**
   * of a report from a kiosk or a resident's phone: four digits that unlock it at the kiosk. Show them to the reporter only
   */
  pin?: string;
  sent: number;
}
export interface SurplusRequest {
  /**
   * @maxItems 1000
   */
  people: [string, ...string[]];
}
export interface Territory {
  /**
   * areas that only earlier versions had; incidents from then still name them
   */
  former?: Coded[];
  grids: Grid[];
  /**
   * named places; hydrants, defibrillators and ponds without a name of their own are only counted
   */
  landmarks: Landmark[];
  /**
   * the other areas that a place can name: villages that are divided or have no position, and grids without a border
   */
  named?: Coded[];
  /**
   * how many hydrants (hydrant), ponds (pond) and defibrillators (aed) there are
   */
  nearby?: {
    [k: string]: number;
  };
  note: string;
  /**
   * of all areas that have one, largest first
   */
  outlines: Outline[];
  streets?: Street[];
  /**
   * with or without an outline
   */
  townships?: Coded[];
  /**
   * those of named that are villages without a position
   */
  unplaced?: UnplacedVillage[];
  /**
   * 0: from the station's own file
   */
  version: number;
}
export interface UnplacedVillage {
  id: string;
  township: string;
}
export interface TerritoryChoices {
  /**
   * the field with its code; -: none
   */
  code?: string;
  datum?: 'wgs84' | 'gcj02' | 'bd09';
  /**
   * the level of all areas
   */
  kind?: 'county' | 'township' | 'village' | 'grid' | 'street';
  /**
   * the field with its level; -: none, so codes and names tell
   */
  level?: string;
  mode?: 'add' | 'replace';
  /**
   * the field with each area's name
   */
  name?: string;
  /**
   * the file is read for hydrants, ponds and defibrillators, and replace removes only the kinds that it has; -: it is read for areas
   */
  nearby?: '-' | 'any' | 'hydrant' | 'pond' | 'aed';
  /**
   * the field with the name or code of the area around it; -: none
   */
  parent?: string;
}
export interface TerritoryField {
  name: string;
  samples: string[];
}
export interface TerritoryFinding {
  kind:
    'fields' | 'garbled' | 'shape' | 'invalid' | 'elsewhere' | 'datum' | 'outside' | 'beyond' | 'vanishing' | 'older';
  text: Text;
}
export interface TerritoryLandmark {
  kind: 'hydrant' | 'pond' | 'aed';
  place: Point;
}
export interface TerritoryOutline {
  name: string;
  rings: (Point[] | null)[];
}
export interface TerritoryPreview {
  /**
   * against the territory in force
   */
  changes: Text[];
  choices: TerritoryChoices;
  fields: TerritoryField[];
  /**
   * another datum in which more stations lie in their villages
   */
  fits?: 'wgs84' | 'gcj02' | 'bd09';
  /**
   * with any, nothing can be saved
   */
  mistakes: TerritoryFinding[];
  /**
   * the file's hydrants, ponds and defibrillators
   */
  nearby?: TerritoryLandmark[];
  /**
   * what was left out, joined or simplified
   */
  notes: Text[];
  /**
   * the file's areas
   */
  outlines: TerritoryOutline[];
  /**
   * all that have a place, with or without a box
   */
  stations: TerritoryStation[];
  /**
   * the new territory, for POST /v1/territory/check and POST /v1/territory, which refuse it once another is in force
   */
  text?: string;
  /**
   * somebody has to accept them
   */
  warnings: TerritoryFinding[];
}
export interface TerritoryStation {
  name: string;
  /**
   * it would lie outside its own village
   */
  outside?: boolean;
  place: Point;
}
export interface TestPerson {
  answered: boolean;
  name: string;
  person: string;
  reached: boolean;
}
export interface TestResponse {
  began: string;
  /**
   * the test is running: more answers may come
   */
  open: boolean;
  stations: TestStation[];
}
export interface TestStation {
  /**
   * somebody answered at the station's own screen
   */
  answered: boolean;
  /**
   * people whose home is this station
   */
  people: TestPerson[];
  /**
   * the station's own screen received it
   */
  reached: boolean;
  station: string;
}
export interface TestRingRequest {
  /**
   * seconds to wait, so that the phone can be locked and fall asleep
   */
  after?: number;
}
export interface TestRingResponse {
  /**
   * an app is subscribed at this station now
   */
  listening: boolean;
}
export interface UndoPreview {
  /**
   * send it to accept these losses; absent: there are none
   */
  confirm?: string;
  losses: Loss[];
  what: Text[];
}
export interface UndoRequest {
  /**
   * accepts what the step takes away: confirm of the answer that listed it
   */
  confirm?: string;
  /**
   * client-generated id
   */
  id?: string;
}
export interface UnlockRequest {
  pin: string;
}
export interface UnrungRequest {
  end?: EndAccessRequest;
  /**
   * the new grants
   *
   * @maxItems 32
   */
  grants?: Grant[];
  /**
   * the new home
   */
  home?: string;
}
export interface UnrungResponse {
  people: Unrung[];
}
export interface Upgrade {
  /**
   * the rest wait for the order rest
   */
  hold: boolean;
  /**
   * how many stations run the release
   */
  kept: number;
  off?: Text;
  /**
   * those that make sense now
   */
  orders: string[];
  /**
   * first: those that go first install; held: the rest wait for the order rest; halted: a station's failure stopped it; done: no station is left that could install
   */
  phase: 'none' | 'uploaded' | 'first' | 'held' | 'rest' | 'stopped' | 'halted' | 'done';
  /**
   * this station's version
   */
  running: string;
  /**
   * trouble first; empty without a release
   */
  stations: UpgradeStation[];
  summary: Text;
  /**
   * of the release
   */
  version?: string;
}
export interface UpgradeStation {
  /**
   * what its installer said, for a technician
   */
  detail?: string;
  /**
   * it goes first
   */
  first: boolean;
  group: 'failed' | 'unable' | 'waiting' | 'working' | 'queued' | 'kept';
  name: string;
  /**
   * its version, as it says
   */
  running?: string;
  /**
   * a code, such as queued, fetching, alarm, voters, ready, installing, trial, kept, went_back, refused, silent or no_key
   */
  state: string;
  station: string;
  text: Text;
  township?: string;
}
export interface UpgradeOrder {
  /**
   * start: the stations that go first
   */
  first?: string[];
  /**
   * start: the rest wait for the order rest, and do not follow by themselves
   */
  hold?: boolean;
  /**
   * resume leaves out the stations that failed, retry gives them another try, rest lets the rest follow now
   */
  order: 'start' | 'stop' | 'resume' | 'retry' | 'rest';
  /**
   * if given, the order is refused unless this release is offered
   */
  version?: string;
}
export interface VisitRequest {
  /**
   * a new random secret, as in POST /v1/session
   */
  visit: string;
}
export interface VoidSlipsRequest {
  people: [string, ...string[]];
}
export interface VoidSlipsResponse {
  voided: number;
}
export interface WaitingChange {
  event: string;
  /**
   * how long it has waited
   */
  seconds: number;
  what: Text;
}
export interface WaitingChanges {
  /**
   * the oldest first
   */
  changes: WaitingChange[];
}
export interface WalkedGround {
  /**
   * absent: only asks whether the station still has what you sent
   */
  blocks?: string;
}
export interface WalkedReceipt {
  /**
   * when this changes, the station may have lost what you sent before: send it all again
   */
  kept_in: string;
}
export interface WarningAnswer {
  at: string;
  /**
   * the name of the person; with desk, of who was at the desk
   */
  by: string;
  /**
   * desk: noted by hand
   */
  way: 'page' | 'push' | 'sms' | 'call' | 'desk';
}
export interface WarningAnswerRequest {
  /**
   * the first two are a person's own, for all his villages; the others a desk's, for one
   */
  answer: 'got_it' | 'away' | 'reached' | 'sent_to_door';
  /**
   * the version that the person saw
   */
  version: number;
  /**
   * with a desk's answer
   */
  village?: string;
}
export interface WarningConflict {
  /**
   * the names of the villages that it added: they stay warned, unless the warning was ended
   */
  added?: string[];
  /**
   * the name of who made it
   */
  by: string;
  /**
   * it was the end
   */
  ended?: boolean;
  /**
   * the names of this desk's villages that have answered only its words
   */
  heard?: string[];
  terms: WarningTerms;
  won_at: string;
  /**
   * the name of who made the version that stood
   */
  won_by: string;
}
export interface WarningTerms {
  /**
   * what to do; at most 200 characters
   */
  advice: string;
  /**
   * text and call as for red, whatever the level
   */
  calls?: boolean;
  drill?: boolean;
  hazard:
    | 'flood'
    | 'flash_flood'
    | 'rainstorm'
    | 'landslide'
    | 'typhoon'
    | 'gale'
    | 'snow'
    | 'cold'
    | 'heat'
    | 'forest_fire'
    | 'other'
    | 'sandstorm'
    | 'drought'
    | 'lightning'
    | 'hail'
    | 'frost'
    | 'fog'
    | 'haze'
    | 'road_ice';
  /**
   * Unix time in seconds at which the authority issued it; absent: when it was passed on
   */
  issued?: number;
  /**
   * the authority that issued it; at most 40 characters
   */
  issuer: string;
  level: 'blue' | 'yellow' | 'orange' | 'red';
  /**
   * people must move, and villages report three numbers
   */
  move?: boolean;
  /**
   * Unix time in seconds at which it expires
   */
  until: number;
  /**
   * ids of GET /v1/warnings/villages
   */
  villages?: string[];
}
export interface WarningDoor {
  address: string;
  id: string;
  name: string;
  phone: string;
}
export interface WarningDoors {
  doors: WarningDoor[];
}
export interface WarningDraft {
  /**
   * of a change: every village answers anew. Another hazard, a higher level and a new order to move always ask that
   */
  ask_again?: boolean;
  /**
   * villages that are called and texted before the others
   */
  first?: string[];
  /**
   * client-generated id; a retry with the same id sends no second warning
   */
  id?: string;
  /**
   * of a change: villages to take out. They are told so, and what still holds
   */
  remove?: string[];
  terms: WarningTerms;
  /**
   * of a change: the version that the desk saw
   */
  version?: number;
  /**
   * the recording of these words: a WAV of at most 30 seconds, sent to POST /v1/media at this station. One that is not here, or was made for other words, is left out: see voice in the answer. Absent in a change: the warning keeps its own, unless the words are new
   */
  voice?: string;
}
export interface WarningDuty {
  /**
   * absent: he has yet to answer
   */
  answer?: 'got_it' | 'away';
  /**
   * he has said got_it, but not to the present words: a page asks for it again
   */
  lacks_words?: boolean;
  /**
   * for a township's person: the names of its villages that have not answered
   */
  silent?: string[];
  township?: WarningPerson;
  /**
   * those for which he is responsible
   */
  villages?: DutyVillage[];
}
export interface WarningPerson {
  answer?: 'got_it' | 'away';
  /**
   * how the latest try went. heard: the recording played to its end, and he pressed nothing. no_key: picked up, pressed nothing. put_off: for an alarm. no_way: no station could make it. texted: he has had a text, and no call
   */
  last?:
    | 'begun'
    | 'sent'
    | 'no_answer'
    | 'busy'
    | 'no_key'
    | 'wrong_number'
    | 'failed'
    | 'put_off'
    | 'no_way'
    | 'resting'
    | 'texted'
    | 'heard';
  last_at?: string;
  name: string;
  phone?: string;
  /**
   * village_cadre or grid_leader; of a township, township_centre or dispatcher
   */
  role: string;
  /**
   * by the warning's strongest way, since his latest answer, or since the desk had everybody called again
   */
  tries?: number;
}
export interface WarningForecast {
  /**
   * of a change: every village answers anew
   */
  asks_again?: boolean;
  /**
   * until the last village's first call has ended, or the text that it gets in place of one
   */
  called_seconds?: number;
  lacks?: Text;
  /**
   * of a new warning, by id: the open ones that share a village with it and have its hazard, or also an order to move. A drill is never like a real one. Each has all its villages in the desk's area
   */
  like?: {
    [k: string]: string[] | null;
  };
  /**
   * SIP lines that work now
   */
  lines: number;
  /**
   * stations that would text, or call by a modem
   */
  modems: number;
  /**
   * villages with nobody to call
   */
  nobody?: WarningVillage[];
  /**
   * who would be called by name
   */
  people: number;
  /**
   * until everybody within the budget has had a first text or call
   */
  seconds: number;
  /**
   * people whom the strongest way will not reach
   */
  unreached?: WarningMiss[];
  /**
   * that would be asked to answer
   */
  villages: number;
  /**
   * words_seconds with a recording of 20 seconds; only where one would halve that time, or reach more villages
   */
  voice_seconds?: number;
  /**
   * the strongest way: page is page and push, sms adds a text, call adds both
   */
  way: 'page' | 'sms' | 'call';
  /**
   * villages with somebody to call that neither a text nor a recording will reach: they have only landlines, or lie beyond an allowance
   */
  wordless?: WarningVillage[];
  /**
   * until the last village that can get the words by text or recording has them, if the first person picks up
   */
  words_seconds?: number;
}
export interface WarningVillage {
  id: string;
  name: string;
  place?: Point;
  township?: string;
}
export interface WarningMiss {
  name: string;
  /**
   * its name
   */
  village: string;
  why: 'no_number' | 'no_way' | 'budget' | 'resting';
}
export interface WarningList {
  /**
   * the asker is at a desk that may pass warnings on
   */
  may_send?: boolean;
  /**
   * for desks and admins: stations whose release is too old. No new warning can be sent while there are any
   */
  older?: string[];
  /**
   * for desks: a station is below format 16. Until then a warning has no recording, no village can be taken out, and only a desk that may change a warning can call again
   */
  plain?: boolean;
  /**
   * for admins: when each warning that has a recording was sent, and what it says, by the id that POST /v1/erasures takes
   */
  recorded?: {
    [k: string]: string;
  };
  /**
   * open ones first: real before drill, then those to move, then by level. A desk or auditor gets all that are kept and touch its area; others get those for their villages, until an hour after the end
   */
  warnings: WarningView[];
}
export interface WarningView {
  /**
   * the version since which answers count; a page rings again when it grows
   */
  asked: number;
  /**
   * when it was last updated, or ended
   */
  changed_at: string;
  conflict?: WarningConflict;
  /**
   * it was open in a restored backup, and calls nobody until a desk changes it, or takes the step call_again
   */
  held?: boolean;
  id: string;
  issued_at: string;
  /**
   * it is open, and all its villages are in this desk's area
   */
  may_change?: boolean;
  mine?: WarningDuty;
  /**
   * for desks: people who need help, by the latest numbers of their villages
   */
  need_help?: number;
  /**
   * this version is not on the record yet
   */
  provisional?: boolean;
  /**
   * ended also for somebody whose village was taken out
   */
  state: 'open' | 'ended' | 'expired';
  tally?: WarningTally;
  terms: WarningTerms;
  /**
   * for desks: texts and calls from their villages that no desk has read, also after the end
   */
  unread?: number;
  version: number;
  voice?: WarningVoice;
}
export interface WarningTally {
  answered: number;
  calling: number;
  /**
   * those of answered that have not had the present words
   */
  lacks_words?: number;
  nobody: number;
  silent: number;
  townships: number;
  villages: number;
}
export interface WarningVoice {
  seconds: number;
  sha256: string;
}
export interface WarningNumbersRequest {
  moved: number;
  need_help: number;
  to_move: number;
  village: string;
  /**
   * seconds for which a phone without a link has kept them; numbers that were given since still count
   */
  waited?: number;
}
export interface WarningReply {
  /**
   * of the latest repetition
   */
  at: string;
  /**
   * its text has not reached this station. It is unread again when it does
   */
  awaited?: boolean;
  first_at: string;
  /**
   * of the reply as it is shown here; it changes with each repetition
   */
  id: string;
  /**
   * that a desk has made of it
   */
  incident?: string;
  /**
   * whose number it came from, which proves nothing
   */
  name: string;
  phone?: string;
  read: boolean;
  text?: string;
  times: number;
  way: 'sms' | 'call';
}
export interface WarningReplyStep {
  /**
   * an id of the roll
   */
  reply: string;
  /**
   * raise also makes an incident in the village, unless the reply has one
   */
  step: 'read' | 'raise';
}
export interface WarningRoll {
  /**
   * who sent, changed and ended it and when, the oldest first
   */
  changes?: Text[];
  /**
   * those with unread replies first; then silent, nobody, calling, answered; within a state by township, never by speed
   */
  rows: WarningRow[];
  total?: WarningTotal;
  warning: WarningView;
}
export interface WarningRow {
  answer?: WarningAnswer;
  box: 'none' | 'up' | 'cut_off';
  /**
   * it has answered, but has not had the present words by page, push, text, recording or a desk
   */
  lacks_words?: boolean;
  /**
   * its loudspeaker has said the warning
   */
  loudspeaker?: boolean;
  numbers?: WarningNumbers;
  /**
   * in the order in which they are called
   */
  people?: WarningPerson[];
  /**
   * in the order in which they first came
   */
  replies?: WarningReply[];
  ring?: WarningPerson;
  /**
   * when a desk noted that somebody was sent
   */
  sent_to_door?: string;
  /**
   * silent: after all tries. nobody: there is nobody to call
   */
  state: 'silent' | 'nobody' | 'calling' | 'answered';
  village: WarningVillage;
}
export interface WarningTotal {
  moved: number;
  need_help: number;
  newest: string;
  oldest: string;
  to_move: number;
  villages: number;
}
export interface WarningStep {
  /**
   * call_again starts the tries anew for the villages of the desk's area that have not answered, or lack the words
   */
  step: 'call_again' | 'end';
  /**
   * the version that the desk saw
   */
  version: number;
}
export interface WarningVillages {
  villages: WarningVillage[];
}
export interface WithdrawalRequest {
  /**
   * client-generated id; a retry with the same id is no error
   */
  id?: string;
  /**
   * may be left out
   */
  kind?: 'published';
}
