/** The parts of a form that have words, on one line. */
export const joinWords = (...parts: (string | number | null | undefined)[]): string =>
  parts.filter((part) => String(part ?? '').trim() !== '' && !Number.isNaN(part)).join(' · ')
