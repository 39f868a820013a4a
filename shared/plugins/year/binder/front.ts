/** The cover and the contents. */
import { formatDate } from '#shared/plan/calendar/formatDate.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { paragraph } from '#shared/reading/render/build.ts'
import { laidOut } from '#shared/reading/render/layout.ts'
import type { RenderedBlock } from '#shared/reading/render/tree.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import { partLink } from '#shared/documents/export/docx/writeDocx.ts'
import { type PaperCell, cell, grid, label, title } from '#shared/documents/papers/blocks.ts'
import { breakTitle } from '#shared/documents/papers/title.ts'
import { BINDER_WORDS } from './words.ts'

const COVER_POINTS = 40

const centred = (text: string, before: number) => laidOut(paragraph(text, 'center'), { before })

export function cover(
  { lang, span }: Baseline,
  committee: string,
  today: string,
  mark: string,
  locale?: string,
): RenderedBlock[] {
  const words = BINDER_WORDS[lang]
  const month = (date: string): string => words.month(Number(date.slice(0, 4)), Number(date.slice(5, 7)))
  return [
    // Word drops the space above the first paragraph of a page.
    paragraph(''),
    laidOut(title([words.title]), { before: 3, points: COVER_POINTS }),
    centred(words.period(month(span.first), month(span.last)), 0),
    centred(mark, 1),
    centred(breakTitle([committee]), 7),
    centred(words.compiled(formatDate(today, lang, locale)), 0),
  ]
}

export type Chapter<Part> = { name: string; parts: (Part & { name: string })[] }

/**
 * Each paper numbers its own pages, so these references hold in any word processor, with no field to update, and
 * after a signed sheet has replaced a printed one.
 */
export function contents(chapters: readonly Chapter<unknown>[], lang: Plan['lang']): RenderedBlock[] {
  const words = BINDER_WORDS[lang]
  let number = 0
  const rows = chapters.flatMap(({ name, parts }): PaperCell[][] => [
    [
      {
        ...label(name),
        blocks: [
          laidOut({ ...paragraph('', 'left'), runs: [{ text: name, bold: true }] }, { keepNext: true }),
        ],
        span: 3,
      },
    ],
    ...parts.map((part) => {
      const link = { ...paragraph('', 'left'), runs: [{ text: part.name, href: partLink(++number) }] }
      return [cell(String(number)), { blocks: [link] }, cell(`${number}-1`)]
    }),
  ])
  const head = [words.number, words.paper, words.page].map((text) => cell(text))
  return [title([words.contents]), grid([head, ...rows], { widths: [3, 22, 4] })]
}
