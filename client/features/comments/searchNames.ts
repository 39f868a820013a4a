// This build has both simplified and traditional characters.
import pinyin from 'pinyin-match/es/traditional.js'

const collator = new Intl.Collator('zh-u-co-pinyin')

/** Names that match by characters, pinyin or initials; matches at the surname come first. */
export const searchNames = (names: readonly string[], query: string): string[] =>
  [...new Set(names)]
    .flatMap((name) => {
      const range = query === '' ? [0] : pinyin.match(name, query)
      return Array.isArray(range) ? [{ name, start: range[0] ?? 0 }] : []
    })
    .toSorted((a, b) => a.start - b.start || collator.compare(a.name, b.name))
    .map(({ name }) => name)
