/** How alike two texts are, from 0 to 1, by their characters and pairs of characters. */
export const gramsOf = (text: string): Set<string> =>
  new Set(text.split('').flatMap((char, index) => [char, text.slice(index, index + 2)]))

/** The Dice coefficient. */
export function dice(a: ReadonlySet<string>, b: ReadonlySet<string>): number {
  let shared = 0
  for (const gram of a) if (b.has(gram)) shared++
  return (2 * shared) / (a.size + b.size || 1)
}

export const similarity = (a: string, b: string): number => dice(gramsOf(a), gramsOf(b))

/** A text's letters and digits, in lower case. */
export const bareWords = (text: string): string => text.replace(/[^\p{L}\p{N}]/gu, '').toLowerCase()
