/** Marks the wording and the names in a summary that are in neither the plan nor a report. */
import type { Shaded } from '#shared/documents/polish/sources.ts'
import { type Entered, sheetOf } from './factSheet.ts'
import { bare, factsIn } from '#shared/documents/polish/facts.ts'
import { normal, matchingTerms, withoutCommon } from '#shared/documents/polish/terms.ts'

/** A clause is new with so many new characters in a row, or with fewer that are this share of its uncommon ones. */
const NEW = { run: 5, count: 3, share: 0.5 }
/** An English word weighs as much as this many Chinese characters. */
const WORD_WEIGHT = 2
/** With the characters before it: 总工会主席 is not the 工会主席 whom the plan names. */
const OFFICER = /\p{Script=Han}{0,3}(?:主席|书记|[校院局厂市区县部处]长|主任|经理|领导)/gu
const QUOTED = /(?<=[“「])[^“”「」]{2,}(?=[”」])/gu
const PIECE = /[^，。；：！？、,.;:!?]+|[^]/gu

export function shader(entered: Entered, people: readonly string[]): (paragraph: string) => Shaded[] {
  const source = [
    entered.plan,
    entered.frames,
    entered.claims,
    ...sheetOf(entered),
    ...entered.rows.map(({ line }) => line),
  ].join('\n')
  const [known, words] = [new Set(matchingTerms(source)), bare(source)]
  const hasNewName = (clause: string): boolean => {
    const names = factsIn(clause, people).flatMap(({ kind, key }) => (kind === 'name' ? key : []))
    const others = [...(bare(clause).match(OFFICER) ?? []), ...(clause.match(QUOTED) ?? []).map(bare)]
    return [...names, ...others].some((name) => !words.includes(name))
  }
  const hasNewWords = (clause: string): boolean => {
    const [whole, rest] = [normal(clause), withoutCommon(clause)]
    // One sign for each character: + if it is new, - if it is known, and a space if it is common.
    const signs = rest.replace(/\p{Script=Han}|[a-z]{3,}|[^]/gu, (unit, at: number) => {
      if (unit.length > 2)
        return (matchingTerms(unit).every((term) => known.has(term)) ? '-' : '+').repeat(WORD_WEIGHT)
      if (!/\p{Script=Han}/u.test(unit)) return ' '
      return known.has(whole.slice(at, at + 2)) || known.has(whole.slice(at - 1, at + 1)) ? '-' : '+'
    })
    const [fresh, all] = [signs.replace(/[^+]/gu, '').length, signs.replaceAll(' ', '').length]
    return signs.includes('+'.repeat(NEW.run)) || (fresh >= NEW.count && fresh >= NEW.share * all)
  }
  return (paragraph) =>
    (paragraph.match(PIECE) ?? []).map((text) => ({ text, isNew: hasNewName(text) || hasNewWords(text) }))
}
