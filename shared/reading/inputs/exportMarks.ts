/** Removes what an export added to a plan's text: an imported copy is a new draft, which nobody has adopted. */
import { ENDS_IN_DRAFT_MARK } from '#shared/plan/files/draftMark.ts'
import { withoutEnd, withoutLines } from './collection.ts'
import type { DocumentText } from './docx/document.ts'

export const ADOPTION_NOTE =
  /^(?:（\d+年\d+月\d+日.+通[过過](?:[无無]效)?）|\((?:Adopted on|Adoption void:) .+\))$/u
export const VOID_NOTE = /通[过過][无無]效）$|^\(Adoption void:/u
export const CORRECTION_LINE =
  /^(?:\d+年\d+月\d+日更正：.+。原因：|Corrected on (?:\d|[A-Z][a-z]+ \d).+\. Reason: )./u
const CODE = '(?:校验码：|校驗碼：|Verification code: )[0-9A-Z]{4}(?:-[0-9A-Z]{4}){5}'
const CODE_LINE = new RegExp(`^${CODE}$`, 'u')
const FOOTER = new RegExp(`${CODE}|预览，尚未通过\\S*|預覽，尚未通過\\S*|Preview, not adopted[. a-zT]*`, 'gu')
export const PAGE_NUMBER = /^[\s\d第共页頁/，,—–-]*$/u

/** How far below its first line a title may end. */
const TITLE_LINES = 3

/** The note and the code as two lines of text: together under the title, or with the code at the end. */
function noteLines(lines: readonly string[]): number[] {
  const code = lines.findIndex((line) => CODE_LINE.test(line))
  if (code < 0) return []
  const before = lines.findLastIndex((line, index) => index < code && line !== '')
  if (ADOPTION_NOTE.test(lines[before] ?? '')) {
    // In Markdown, a blank line follows each of the two.
    const end = lines[code - 1] === '' && lines[code + 1] === '' ? code + 1 : code
    return Array.from({ length: end - before + 1 }, (_, offset) => before + offset)
  }
  const note = lines.findIndex((line) => ADOPTION_NOTE.test(line))
  return note >= 0 && lines.slice(code + 1).every((line) => line === '') ? [note, code] : []
}

function withoutDraftMark(document: DocumentText, lines: readonly string[]): DocumentText {
  const title = [...document.marked].findLast(([, level]) => level === 0)?.[0]
  const line = lines.slice(0, (title ?? 0) + TITLE_LINES + 1).findIndex((one) => ENDS_IN_DRAFT_MARK.test(one))
  const mark = ENDS_IN_DRAFT_MARK.exec(lines[line] ?? '')
  if (mark === null) return document
  if (mark.index === 0) return withoutLines(document, [line])
  const isTitle = line === title || document.aligns?.get(line)?.align === 'center'
  return isTitle ? withoutEnd(document, { line, words: mark[0] }) : document
}

export function withoutExportMarks<Text extends DocumentText>(document: Text): Text {
  const lines = document.text.split('\n').map((line) => line.trim())
  const corrections = lines.flatMap((line, index) => (CORRECTION_LINE.test(line) ? index : []))
  const footer = document.omitted?.find(({ kind }) => kind === 'footer')
  const rest = footer?.text.replace(FOOTER, '')
  if (rest !== footer?.text) {
    const note = lines.findIndex((line) => ADOPTION_NOTE.test(line))
    const omitted = document.omitted?.filter((one) => one !== footer || !PAGE_NUMBER.test(rest ?? ''))
    return { ...document, ...(note >= 0 && withoutLines(document, [note, ...corrections])), omitted }
  }
  const added = noteLines(lines)
  if (added.length > 0) return { ...document, ...withoutLines(document, [...added, ...corrections]) }
  return document.isExport ? { ...document, ...withoutDraftMark(document, lines) } : document
}

/** A line of `budgetSummaryLines` below a workbook's rows. */
export const BUDGET_NOTE =
  /^(?:所列[经經][费費]合[计計]|未[计計]入，.{4,7}|按下限[计計]入|已.通[过過]的原文重新[计計]算)：|^(?:Total of the budgets|Left out, [a-z ]+|Counted at its minimum|Recalculated from the adopted text): /u
