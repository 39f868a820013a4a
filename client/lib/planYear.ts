/** The year that a plan begun today is for: from October on, the next. */
export const planYear = (today: Date): number => today.getFullYear() + (today.getMonth() >= 9 ? 1 : 0)
