import { type Block, isSetSignature } from '#shared/plan/blocks/block.ts'
import { narrow } from '#shared/plan/numbering/numerals.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { announcesTime, signedOnIn } from './front.ts'

export const MAX_SIGNATURE_LINE = 40
/** A document may be issued jointly. */
const MAX_ISSUERS = 3

/** A template's date or a mistyped one: 20xx年x月x日, 20027年3月1日, 20027.3.1. */
const DIGIT = /[\dxX×*_〇○零一二三四五六七八九十]/u
const ODD_DATE = pattern`^${DIGIT}{2,6}\s*年\s*${DIGIT}{0,3}\s*月(?:\s*${DIGIT}{0,3}\s*日)?$|^2\d{2,5}(?:[./-]\d\d?){2}$`
const ISSUER_SUFFIXES = words`
  工会 委员会 联合会 分会 [工家党团]委会? 办公室 小组 公司 集团 学校 [小中大]学 [学医]院 幼儿园 中心 [部局处]
  committee union council association`
const ISSUER = withFlags('i', pattern`${ISSUER_SUFFIXES}(?:[（(].{1,4}[)）])?$`)
/** Marks a sentence or task that merely ends in a name or date: 召开工会委员会. */
const PROSE =
  /[，。；;！？：:]|^[（(]?\d{1,2}[、.)）]|^(?:召开|组织|开展|成立|走访|做好|完成)|请|[于至到]\s*[\d二]|报送|截止/u
const SIGNATORY = /^(?:工会)?(?:主席|制[定订]人|起草人)[：:]\s*\p{Script=Han}{2,4}$/u
/** What may follow a signature: an annex, a remark, the distribution list. */
const BACK_MATTER = /^(?:附|抄[送报]|主题词|[（(]|annex|appendix)/iu

const shortLine = (block: Block | undefined): string =>
  block?.kind === 'paragraph' && block.text.trim().length <= MAX_SIGNATURE_LINE
    ? toSimplified(block.text.trim())
    : ''
export const isIssuer = (line: string): boolean =>
  SIGNATORY.test(line) || (ISSUER.test(line) && !PROSE.test(line))
const isDate = (line: string): boolean =>
  line !== '' &&
  !PROSE.test(line.replace(/^日期[：:]/u, '')) &&
  (ODD_DATE.test(narrow(line)) || signedOnIn([line]) !== null)

/**
 * The indexes of the signature and date (落款): short paragraphs that end the text, precede its annexes or end a
 * cover letter. A name and date directly under the title are a byline instead. Lines in the 落款 style always count.
 */
export function signatureIndexes(blocks: readonly Block[]): Set<number> {
  const found = new Set(blocks.flatMap((block, index) => (isSetSignature(block) ? index : [])))
  const previous = (from: number): number => {
    let index = from - 1
    while (blocks[index]?.text.trim() === '') index -= 1
    return index
  }
  const collectBefore = (end: number): void => {
    const lines: number[] = []
    let index = previous(end)
    const take = (matches: (line: string) => boolean): boolean => {
      if (!matches(shortLine(blocks[index]))) return false
      lines.push(index)
      index = previous(index)
      return true
    }
    const dated = take(isDate)
    if (!dated && end < blocks.length) return
    for (let count = 0; count < (dated ? MAX_ISSUERS : 1); count++) take(isIssuer)
    if (!dated && lines.length > 0) take(isDate)
    if (index >= 0 && blocks[index]?.level !== 0 && !announcesTime(blocks[index]?.text))
      for (const line of lines) found.add(line)
  }
  for (const [index, { level, text }] of blocks.entries())
    if (level === 0 || BACK_MATTER.test(text)) collectBefore(index)
  collectBefore(blocks.length)
  return found
}
