const SCALE = 10_000

/** Adds the values that are present, to four decimals and without binary rounding noise (0.1 + 0.2). */
export const sum = (values: readonly (number | null | undefined)[]): number =>
  values.reduce<number>((total, value) => total + Math.round((value ?? 0) * SCALE), 0) / SCALE
