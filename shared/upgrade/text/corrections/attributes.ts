/** Releases up to 0.9 stored each corrected field and figure as JSON in an attribute of its own. '' is none. */

/** By attribute, the value that it corrects. The order is that of an entry's `fixed`. */
export const FIELD_ATTRIBUTES = {
  fixDeadline: 'deadline',
  fixMonths: 'months',
  fixPart: 'part',
  fixPending: 'pending',
  fixOwners: 'owners',
  fixRecurrence: 'recurrence',
  fixAmount: 'amount',
} as const

export const FIGURE_ATTRIBUTES: readonly string[] = Array.from({ length: 50 }, (_, at) => `fixFigure${at}`)

const defaultsOf = (figures: readonly string[]): Readonly<Record<string, null>> =>
  Object.fromEntries([...Object.keys(FIELD_ATTRIBUTES), ...figures].map((name) => [name, null]))

/** The schema declares them, because the editor drops an unknown attribute when it writes a block. */
export const GOAL_CORRECTIONS = defaultsOf(FIGURE_ATTRIBUTES)
/** An item that was a goal may have kept its first figures. */
export const ITEM_CORRECTIONS = defaultsOf(FIGURE_ATTRIBUTES.slice(0, 16))
