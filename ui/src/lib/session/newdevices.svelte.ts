import type { ServerFrame } from '../api/api';
import { device, readJSON, writeJSON } from '../browser/storage';

export type NewDevice = Extract<ServerFrame, { type: 'new_device' }>;

const answeredKey = 'hive.devices.answered';

/** The devices that were let in as this person after this one, until the person has said whether they are hers. */
export class NewDevices {
  list = $state.raw<NewDevice[]>([]);

  /** Stations repeat it at every connection. */
  add(told: NewDevice): void {
    const known = [...readJSON<string[]>(device, answeredKey, []), ...this.list.map((d) => d.device)];
    if (!known.includes(told.device)) this.list = [...this.list, told];
  }

  answered(id: string): void {
    this.list = this.list.filter((d) => d.device !== id);
    writeJSON(device, answeredKey, [...readJSON<string[]>(device, answeredKey, []), id]);
  }
}
