/**
 * A _reading_ numbered the rules by which a release made a year's rows from its frozen text. Release 0.2 has 0, and
 * 0.3 to 0.9 have 5 to 11, but 0.5 called its 7 a 6. Each name below is the first reading with that rule.
 */

/** The figures of work that was reported twice count once. */
export const HELD_REPEATS = 12
