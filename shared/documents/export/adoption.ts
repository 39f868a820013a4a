import { formatDate } from '#shared/plan/calendar/formatDate.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { paragraph } from '#shared/reading/render/build.ts'
import { laidOut } from '#shared/reading/render/layout.ts'
import type { RenderedDocument, TextBlock } from '#shared/reading/render/tree.ts'
import { adoptedBy } from '#shared/record/adoption/bodies.ts'
import { checkCodeOf } from '#shared/record/adoption/code.ts'
import type { MeetingCorrection } from '#shared/record/adoption/corrections.ts'
import { correctionLines, oneLine } from '#shared/record/adoption/explainCorrections.ts'
import { type Round, wasAdopted } from '#shared/record/adoption/rounds.ts'
import { isTitleBlock } from '#shared/reading/render/walk.ts'

/** The meeting that adopts a plan. `date` is an ISO date. */
export type AdoptingMeeting = {
  meeting: string
  date: string
  amended?: true | undefined
  isVoid?: true | undefined
}

/** What an export says about a plan's adoption. */
export type Adoption = AdoptingMeeting & {
  code: string
  corrections?: readonly MeetingCorrection[] | undefined
}

export const adoptionOf = (round: Round | null | undefined): Adoption | undefined =>
  round && wasAdopted(round) && round.end?.date
    ? {
        meeting: round.meeting,
        date: round.end.date,
        code: checkCodeOf(round.fingerprint),
        ...(round.amends && { amended: true }),
        ...(round.status === 'void' && { isVoid: true }),
        ...(round.corrections && { corrections: round.corrections }),
      }
    : undefined

export const ADOPTION_LABELS = {
  'zh-Hans': { date: '通过日期', code: '校验码' },
  'zh-Hant': { date: '通過日期', code: '校驗碼' },
  en: { date: 'Adopted on', code: 'Verification code' },
} as const

export const codeLine = (code: string, lang: Plan['lang']): string =>
  `${ADOPTION_LABELS[lang].code}${lang === 'en' ? ': ' : '：'}${code}`

/** The 题注. shared/reading/inputs/exportMarks.ts recognizes it. */
export function adoptionNote(
  { meeting, date, amended, isVoid }: AdoptingMeeting,
  lang: Plan['lang'],
  locale?: string,
): string {
  const [day, body] = [formatDate(date, lang, locale), oneLine(meeting)]
  if (isVoid)
    return {
      'zh-Hans': `（${day}${body}，通过无效）`,
      'zh-Hant': `（${day}${body}，通過無效）`,
      en: `(Adoption void: the corrected tally ${adoptedBy(body)} on ${day} fails the rule)`,
    }[lang]
  return {
    'zh-Hans': `（${day}${body}${amended ? '修订' : ''}通过）`,
    'zh-Hant': `（${day}${body}${amended ? '修訂' : ''}通過）`,
    en: `(Adopted on ${day} ${adoptedBy(body)}${amended ? ', as amended' : ''})`,
  }[lang]
}

export const adoptionLines = (adoption: Adoption, lang: Plan['lang'], locale?: string): string[] => [
  adoptionNote(adoption, lang, locale),
  codeLine(adoption.code, lang),
  ...correctionLines(adoption, lang, locale),
]

const NOTE_POINTS = 12

/** Corrections follow a document's last line, in small type. */
export const closingNotes = (lines: readonly string[]): TextBlock[] =>
  lines.map((line, index) =>
    laidOut(paragraph(line, 'left'), { flush: true, points: NOTE_POINTS, before: index === 0 ? 1 : 0 }),
  )

/** The index of the block after the title; 0 if there is no title. */
export function underTitle({ blocks }: RenderedDocument): number {
  let index = blocks.findIndex(isTitleBlock) + 1
  while (isTitleBlock(blocks[index])) index += 1
  return index
}

/** Puts the date and code under the title, for an output that has no footer. */
export function withAdoption(
  document: RenderedDocument,
  adoption: Adoption | undefined,
  locale?: string,
): RenderedDocument {
  if (adoption === undefined) return document
  const { lang, blocks } = document
  const lines = [adoptionNote(adoption, lang, locale), codeLine(adoption.code, lang)].map((line) =>
    paragraph(line, 'center'),
  )
  const corrections = closingNotes(correctionLines(adoption, lang, locale))
  return { ...document, blocks: [...blocks.toSpliced(underTitle(document), 0, ...lines), ...corrections] }
}
