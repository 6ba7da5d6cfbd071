/** What is ticked in a list of checkboxes once one of them is switched on or off, in the order of the list. */
export const withTick = <T>(list: readonly T[], ticked: readonly T[], switched: T, on: boolean): T[] =>
  list.filter((value) => (value === switched ? on : ticked.includes(value)));
