import { typedNumber } from '#shared/plan/numbering/numbering.ts'

const stripWhitespace = (line: string): string => line.replace(/\s+/gu, '')

/** A key for matching lines: the text without its number and whitespace. */
export const pastedLineKey = (line: string): string =>
  stripWhitespace(line.slice(typedNumber(line)?.text.length ?? 0))

/**
 * Copies list numbers from the clipboard's plain text onto the lines read from its HTML, because only the source
 * program knows how its lists are numbered. Lines without an exact match are unchanged.
 */
export function withPlainNumbers(text: string, plain: string): string {
  const lines = plain.split('\n').map((line) => line.trim())
  const byKey = Map.groupBy(lines.toReversed(), pastedLineKey)
  byKey.delete('')
  return text
    .split('\n')
    .map((line) => {
      const trimmed = line.trim()
      const number = typedNumber(byKey.get(pastedLineKey(trimmed))?.pop() ?? '')?.text ?? ''
      if (number === '') return line
      return `${number}${trimmed.slice(typedNumber(trimmed)?.text.length ?? 0)}`
    })
    .join('\n')
}
