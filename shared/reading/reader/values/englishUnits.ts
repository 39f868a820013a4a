/** The unit of an English figure is a noun after it: the members of "30 new members". */
import { pattern, withFlags, words } from '../text/patterns.ts'

/** The unit is among these words after a figure. */
const FOLLOWING_WORDS = /^\+?(?:\s[a-z][a-z-]*){0,4}/iu
/** These end the search for a unit. */
const STOP_WORDS = new Set(words`
  by in of on at and or the before per to with for from a an each every this next during that which another`)

const isPlural = (word: string): boolean =>
  /[a-z]{2}s$|^(?:people|staff|children|women|men|faculty|alumni)$/iu.test(word)
/** Words that end in s but are not plural nouns: members this year, classes across grades. */
const NOT_PLURALS = words`
  this its his has was does less always besides afterwards (?:to|out|in|up|down|back)wards? plus minus versus
  across perhaps sometimes towards unless`
const NOT_A_PLURAL = withFlags('i', pattern`^${NOT_PLURALS}$`)

/** The first plural after a figure, or the second of two in a row: skills contests. After "one", the last word. */
export function englishUnit(after: string, isOne: boolean): string | null {
  const all = (FOLLOWING_WORDS.exec(after)?.[0] ?? '').split(/\s+/u).filter((word) => word !== '')
  const stop = all.findIndex((word) => STOP_WORDS.has(word))
  const following = stop < 0 ? all : all.slice(0, stop)
  if (isOne) return following.at(-1) ?? null
  for (const [index, word] of following.entries()) {
    const next = following[index + 1]
    if (isPlural(word)) return next !== undefined && isPlural(next) && !NOT_A_PLURAL.test(next) ? next : word
  }
  return null
}
