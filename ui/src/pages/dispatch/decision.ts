/** Workflow actions with a dialog of their own. */
export type CourseAction =
  | 'stepped'
  | 'feedback'
  | 'appointed'
  | 'level_changed'
  | 'returned'
  | 'supervised'
  | 'unmerged'
  | 'verified'
  | 'affected'
  | 'reopened';

const courseActions: readonly string[] = [
  'stepped',
  'feedback',
  'appointed',
  'level_changed',
  'returned',
  'supervised',
  'unmerged',
  'verified',
  'affected',
  'reopened',
] satisfies CourseAction[];

export function isCourse(d: string): d is CourseAction {
  return courseActions.includes(d);
}
