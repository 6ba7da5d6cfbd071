import type { ProblemBody } from '../api/api';
import { Problem } from '../api/client';

/** What a request carries beside a password if the county demands a second factor. */
export interface FactorProof {
  otp?: string;
  otp_secret?: string;
}

/** SecondFactor is the part of a form that appears once the station has asked for a code. */
export class SecondFactor {
  asked = $state(false);
  /** The new secret of somebody who has none yet. It is never stored in the browser. */
  setup = $state.raw<ProblemBody['factor']>();
  code = $state('');

  get proof(): FactorProof {
    return this.asked ? { otp: this.code, ...(this.setup ? { otp_secret: this.setup.secret } : {}) } : {};
  }

  /** Takes a request's failure; true if it only asks for the next step. */
  asks(e: unknown): boolean {
    if (!(e instanceof Problem) || e.body.where !== 'body.otp') return false;
    this.code = '';
    if (e.body.code !== 'otp_needed' && e.body.code !== 'otp_setup') return false;
    const leftEmpty = this.asked && e.body.code === 'otp_needed';
    this.asked = true;
    this.setup = e.body.factor;
    return !leftEmpty;
  }

  reset(): void {
    [this.asked, this.setup, this.code] = [false, undefined, ''];
  }
}
