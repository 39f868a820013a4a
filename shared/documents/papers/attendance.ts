/** 签到表. */
import type { RenderedTable } from '#shared/reading/render/tree.ts'
import { cell, field, flush, grid, label, type Paper, POINTS, title } from './blocks.ts'
import type { Facts } from './facts.ts'
import { inLanguages, SHORT_BLANK } from './words.ts'

const WORDS = inLanguages({
  'zh-Hans': { title: '签到表', columns: ['序号', '姓名', '签名'], notes: '备注' },
  'zh-Hant': { title: '簽到表', columns: ['序號', '姓名', '簽名'], notes: '備註' },
  en: { title: 'Sign-in sheet', columns: ['No.', 'Name', 'Signature'], notes: 'Notes' },
})

/** A longer list is set in two columns, to save pages. */
const SINGLE_COLUMN_ROWS = 12
const ROW_HEIGHT = 9

function sheet({ lang }: Facts, names: readonly string[], length: number, isDouble: boolean): RenderedTable {
  const { columns, notes } = WORDS[lang]
  const person = (index: number) =>
    [index < length ? String(index + 1) : '', names[index] ?? '', ''].map((text) => cell(text))
  const rows = isDouble ? Math.ceil(length / 2) : length
  return grid(
    [
      [...columns, ...(isDouble ? columns : [notes])].map(label),
      ...Array.from({ length: rows }, (_, row) => [
        // Across, then down, so that each page has consecutive numbers.
        ...person(isDouble ? 2 * row : row),
        ...(isDouble ? person(2 * row + 1) : [cell('')]),
      ]),
    ],
    { widths: isDouble ? [3, 5, 7, 3, 5, 7] : [3, 7, 12, 8], rowHeight: ROW_HEIGHT },
  )
}

const line = (text: string, before = 0) => flush(text, { points: POINTS.small, before })

export function attendance(facts: Facts): Paper {
  const { lang, words, meeting, roll, figures } = facts
  const length = Math.max(roll.length, meeting.eligible ?? 0) || SINGLE_COLUMN_ROWS
  const isDouble = length > SINGLE_COLUMN_ROWS
  const { observers } = meeting
  // Votes in the app do not tell who was in the room.
  const present = meeting.round?.tally ? figures.present : SHORT_BLANK
  return {
    blocks: [
      title([facts.name], [WORDS[lang].title]),
      line(field(facts, words.time, facts.time)),
      line(field(facts, words.place, meeting.place)),
      line(words.headcount({ ...figures, present }, facts.voters)),
      sheet(facts, roll, length, isDouble),
      ...(observers.length > 0
        ? [line(words.observers, 0.3), sheet(facts, observers, observers.length, isDouble)]
        : []),
    ],
  }
}
