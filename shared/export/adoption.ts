import { codeOf } from '../adoption/code.ts'
import type { Round } from '../adoption/rounds.ts'
import { ENGLISH_MONTHS } from '../plan/lang.ts'
import type { Plan } from '../plan/plan.ts'
import { paragraph } from '../render/build.ts'
import type { RenderedDocument } from '../render/tree.ts'

/** What an export says about a plan's adoption. `date` is an ISO date. */
export type Adoption = { meeting: string; date: string; code: string; amended?: true | undefined }

export const adoptionOf = (round: Round | null | undefined): Adoption | undefined =>
  round?.status === 'adopted' && round.end?.date
    ? {
        meeting: round.meeting,
        date: round.end.date,
        code: codeOf(round.fingerprint),
        ...(round.amends && { amended: true }),
      }
    : undefined

export function formatDate(isoDate: string, lang: Plan['lang']): string {
  const [year, month = 1, day] = isoDate.split('-').map(Number)
  return lang === 'en' ? `${day} ${ENGLISH_MONTHS[month - 1]} ${year}` : `${year}年${month}月${day}日`
}

export const ADOPTION_LABELS = {
  'zh-Hans': { date: '通过日期', code: '校验码' },
  'zh-Hant': { date: '通過日期', code: '校驗碼' },
  en: { date: 'Adopted on', code: 'Verification code' },
} as const

export const codeLine = (code: string, lang: Plan['lang']): string =>
  `${ADOPTION_LABELS[lang].code}${lang === 'en' ? ': ' : '：'}${code}`

/** The 题注 and the code. shared/inputs/adoptionNote.ts recognizes these two lines. */
export function adoptionLines({ meeting, date, code, amended }: Adoption, lang: Plan['lang']): string[] {
  const [day, body] = [formatDate(date, lang), meeting.replace(/[\s\p{Cc}]+/gu, ' ')]
  const note = {
    'zh-Hans': `（${day}${body}${amended ? '修订' : ''}通过）`,
    'zh-Hant': `（${day}${body}${amended ? '修訂' : ''}通過）`,
    en: `(Adopted on ${day} by ${body}${amended ? ', as amended' : ''})`,
  }
  return [note[lang], codeLine(code, lang)]
}

/** Puts the date and code under the title, or first if there is no title. */
export function withAdoption(document: RenderedDocument, adoption: Adoption | undefined): RenderedDocument {
  if (adoption === undefined) return document
  const isTitle = document.blocks.map((block) => block.type === 'heading' && block.level === 0)
  let index = isTitle.indexOf(true) + 1
  while (isTitle[index]) index += 1
  const lines = adoptionLines(adoption, document.lang).map((line) => paragraph(line, 'center'))
  return { ...document, blocks: document.blocks.toSpliced(index, 0, ...lines) }
}
