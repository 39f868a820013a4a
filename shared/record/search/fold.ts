/** What a search ignores: the script (简繁), and the spaces that pad a short name in a table. */
import pairs from 'opencc-js/dict/TSCharacters'

const SIMPLIFIED = new Map<string, string>([['著', '着']])
for (const pair of pairs.split('|')) {
  const [traditional = '', simplified = ''] = pair.split(' ')
  if (traditional.length === simplified.length) SIMPLIFIED.set(traditional, simplified)
}

const PADDING = '[\\p{Zs}]*'
const BETWEEN_HAN = /(?<=\p{Script=Han})\p{Zs}*(?=\p{Script=Han})/gu

/** Converts to Simplified characters by OpenCC's table. Offsets are preserved. */
export const foldScript = (text: string): string =>
  text
    .replaceAll(/\p{Script=Han}/gu, (char) => SIMPLIFIED.get(char) ?? char)
    // Taiwan writes 計畫 for 计划.
    .replaceAll(/(?<=[计规企策])画/gu, '划')

/** The source of a regular expression that finds a term, with or without spaces between its Chinese characters. */
export const paddedPattern = (term: string): string =>
  term.replaceAll(/[\\^$.*+?()[\]{}|]/gu, '\\$&').replaceAll(BETWEEN_HAN, PADDING)
