/**
 * A _reading_ numbered the rules by which a release made a year's rows from its frozen text. Release 0.2 has 0, and
 * 0.3 to 0.9 have 5 to 11, but 0.5 called its 7 a 6. Each name below is the first reading with that rule.
 */

/** Years that 0.2 and 0.3 closed recorded no reading, and are read with that of 0.3. */
export const UNRECORDED = 5

/** Rows have whole sentences as names, an item is due on every day that it names, and reviews are left out. */
export const WHOLE_NAMES = 6

/** An item's name lacks its labelled fields. */
export const UNLABELLED_NAMES = 7

/** Budgets are those of `totalBudget`. */
export const WHOLE_VALUES = 8

/** An open year keeps the budgets that it was adopted with. */
export const KEPT_BUDGETS = 9

/** A reported 20 does not meet "under 20". */
export const STRICT_BOUNDS = 11

/** The figures of work that was reported twice count once. */
export const HELD_REPEATS = 12
