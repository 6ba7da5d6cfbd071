/** A number as it was typed, and its unit. */
export interface Amount {
  number: string;
  unit: 's' | 'm' | 'h' | 'd' | 'metres' | 'km' | 'county';
}

/** Splits a field's value: a length of time such as 10m, or rings such as 800m,3km,county. */
export function amountsOf(value: string, rings: boolean): Amount[] {
  if (!rings) return [{ number: value.slice(0, -1), unit: (value.slice(-1) || 'm') as Amount['unit'] }];
  return (value ? value.split(',') : []).map((ring) => {
    const [, number = '', unit] = /^(.*?)(km|m|county)$/.exec(ring) ?? [];
    return { number, unit: unit === 'm' ? 'metres' : (unit as Amount['unit']) };
  });
}

/** Joins amounts to a field's value. A comma within a ring's number becomes a blank, which the station refuses: it would begin another ring. */
export function valueOf(amounts: Amount[], rings: boolean): string {
  const written = ({ number, unit }: Amount): string => {
    if (!rings) return number.trim() && number.trim() + unit;
    return unit === 'county' ? unit : number.trim().replace(/[,;\uff0c\u3001\uff1b]/g, ' ') + (unit === 'metres' ? 'm' : unit);
  };
  return amounts.map(written).join(',');
}
