/** How often 恢复这处 of a deleted paragraph asks first, after an unrelated paragraph was added. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { at } from '#shared/text/merge/node.ts'
import { PROSE_PLANS } from '../fixtures/prosePlans.ts'
import { restoreAfterAddition } from '../harness/merge/restoring.ts'
import { breaksLimit, sized } from './quick.ts'

const CASES = sized(300, 4)
const MAX_SHARE = 0.03
const MIN_PARAGRAPH = 20

/** Without typed numbers, because restoring counts a list again. */
function readParagraphs(file: string): string[] {
  const lines = readFileSync(file, 'utf8')
    .split('\n')
    .map((line) => line.trim().replace(/^[(（]?[\d一二三四五六七八九十]+[、.．)）]\s*/u, ''))
  return [...new Set(lines.filter((line) => line.length >= MIN_PARAGRAPH))]
}

function readPlans(folder?: string): string[][] {
  if (folder === undefined)
    return Object.values(PROSE_PLANS).flatMap((lines) => [lines.slice(0, 6), lines.slice(6)])
  return readdirSync(folder)
    .filter((name) => name.endsWith('.txt'))
    .map((name) => readParagraphs(join(folder, name)))
    .filter((lines) => lines.length > 1)
}

const languageOf = (lines: string[]): string => (/\p{Script=Han}/u.test(lines.join()) ? 'Chinese' : 'English')

/** The added paragraph is from another plan in the same language. Returns the limits that are broken. */
export function needlessQuestions(folder?: string): string[] {
  const all = readPlans(folder)
  if (all.length === 0) throw new Error(`${folder} has no plans as .txt files`)
  return [...new Set(all.map(languageOf))].flatMap((language) => {
    const plans = all.filter((lines) => languageOf(lines) === language)
    if (plans.length < 2) return `${folder} needs a second ${language} plan`
    const outcomes = Array.from({ length: CASES }, (_, index) => {
      const lines = at(plans, index % plans.length)
      return restoreAfterAddition(
        index + 1,
        lines,
        plans.flat().filter((line) => !lines.includes(line)),
      )
    })
    const asked = outcomes.filter((outcome) => outcome === 'asked').length
    const wrong = outcomes.filter((outcome) => outcome === 'wrong').length
    const figures = `${CASES} restored paragraphs in ${plans.length} ${language} plans: ${asked} asked first, ${wrong} wrong`
    console.log(figures)
    return wrong > 0 || breaksLimit(asked > MAX_SHARE * CASES) ? figures : []
  })
}
