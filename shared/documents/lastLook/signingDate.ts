import type { Block } from '#shared/plan/blocks/block.ts'
import { ENGLISH_MONTHS } from '#shared/plan/blocks/lang.ts'
import { narrow, printChinese } from '#shared/plan/numbering/numerals.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { ProofPlace } from '#shared/reading/proofreading/finding.ts'
import { signedOnIn } from '#shared/reading/reader/frontMatter.ts'
import { pattern } from '#shared/reading/reader/text.ts'
import { MINGUO_OFFSET } from '#shared/reading/reader/values.ts'
import { signatureLines } from '#shared/reading/render/signatures.ts'

const MASK = 'xX×*＊_＿'
const YEAR = `[\\d${MASK}]{2,6}|[〇○零OoＯ0一二三四五六七八九${MASK}]{2,4}`
const PART = `[\\d${MASK}]{1,2}|[元一二三四五六七八九十]{1,3}`
const DATE = pattern`(${YEAR})(\s*[年./-]\s*)(${PART})(?:(\s*[月./-]\s*)(${PART})(\s*[日号號])?|(\s*月))?`
const ENGLISH_DATE =
  /(\d{1,2}(?:st|nd|rd|th)? (?:of )?)?[A-Z][a-z]{2,8}\.?(?: \d{1,2}(?:st|nd|rd|th)?)?,? \d{4}/u

type Day = { year: number; month: number; day: number }

const isChinese = (text: string): boolean => /[元一二三四五六七八九十]/u.test(text)

const widened = (text: string): string =>
  text.replace(/\d/gu, (digit) => String.fromCharCode(digit.charCodeAt(0) + 0xfee0))

/** The day as `match` writes its date: the same numerals, separators and era, and no day if it has none. */
function restyle(match: RegExpExecArray, { year, month, day }: Day, isMinguo: boolean): string {
  const [, oldYear = '', afterYear = '', oldMonth = '', afterMonth, oldDay = '', afterDay = '', monthOnly] =
    match
  const zero = /[〇○零OoＯ]/u.exec(oldYear)?.[0] ?? '〇'
  const digits = String(isMinguo ? year - MINGUO_OFFSET : year)
  const isPadded =
    oldMonth.startsWith('0') || oldDay.startsWith('0') || (afterYear === '-' && oldMonth.length > 1)
  const part = (value: number, old: string): string =>
    isChinese(/[\d元一二三四五六七八九十]/u.test(old) ? old : oldYear)
      ? printChinese(value)
      : String(value).padStart(isPadded ? 2 : 1, '0')
  return [
    isChinese(oldYear)
      ? digits.replace(/\d/gu, (digit) => `${zero}一二三四五六七八九`.charAt(Number(digit)))
      : digits,
    afterYear,
    part(month, oldMonth),
    afterMonth === undefined ? (monthOnly ?? '') : afterMonth + part(day, oldDay) + afterDay,
  ].join('')
}

function rewrite({ id, text }: Block, date: Day): Required<ProofPlace> | null {
  const match = DATE.exec(narrow(text))
  if (match !== null) {
    const old = text.slice(match.index, match.index + match[0].length)
    const isMinguo = /民[国國]/u.test(text) || /^1[01]\d$/u.test(match[1] ?? '')
    const written = restyle(match, date, isMinguo)
    return {
      block: id,
      start: match.index,
      text: old,
      replacement: old === match[0] ? written : widened(written),
    }
  }
  const english = ENGLISH_DATE.exec(text)
  if (english === null) return null
  const month = ENGLISH_MONTHS[date.month - 1]
  const replacement = english[1] ? `${date.day} ${month} ${date.year}` : `${month} ${date.day}, ${date.year}`
  return { block: id, start: english.index, text: english[0], replacement }
}

/** The signing date (落款) with the meeting's date as its replacement; null if they agree or there is none. */
export function signingDateMismatch(
  { signedOn }: Pick<Plan, 'signedOn'>,
  blocks: readonly Block[],
  meetingDate: string,
): Required<ProofPlace> | null {
  const [year, month, day] = meetingDate.split('-').map(Number)
  if (!year || !month || !day || (signedOn !== null && meetingDate.startsWith(signedOn))) return null
  const signature = signatureLines(blocks)
  const block =
    blocks.findLast(({ text }) => signedOn !== null && signedOnIn([text]) === signedOn) ??
    blocks.findLast(({ text }, index) => signature.has(index) && DATE.test(narrow(text)))
  const place = block === undefined ? null : rewrite(block, { year, month, day })
  return place?.replacement === place?.text ? null : place
}
