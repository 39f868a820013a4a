/** For arrays of any length. Spreading a long one into a call's arguments overflows the stack. */

export function pushAll<T>(list: T[], items: readonly T[]): void {
  for (const item of items) list.push(item)
}

export const spliced = <T>(list: readonly T[], start: number, count: number, items: readonly T[]): T[] =>
  list.slice(0, start).concat(items, list.slice(start + count))

export const minOf = (values: readonly number[]): number => values.reduce((a, b) => Math.min(a, b), Infinity)
export const maxOf = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b), -Infinity)
