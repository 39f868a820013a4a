/** "skip in feb", "XMAS FAIR DEC": a task's line names its month in any case. Prose does not, since "may" is a verb there. */
import { type MonthPhrase, monthPhrases } from './dates.ts'

const ANY_CASE =
  /(?<![a-z@'’])(?:jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sep(?:t|tember)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?)(?![a-z'’])/giu

/** The text with its months' names capitalised, at the same offsets. */
export const withCapitalMonths = (text: string): string =>
  text.replace(ANY_CASE, (name) => name.charAt(0).toUpperCase() + name.slice(1).toLowerCase())

/** "May" is known by what stands around it, and a slash or an arrow parts a line's cells as a comma does. */
export const looseMonths = (text: string): MonthPhrase[] =>
  monthPhrases(withCapitalMonths(text).replace(/(?<= )[>/](?= May\b)/gu, ','))
