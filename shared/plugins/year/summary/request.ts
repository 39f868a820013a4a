/** The request that a clerk copies to her own assistant: how to write the summary, and all that it may say. */
import { isUnreported } from '../progress/rows.ts'
import { type Entered, sheetOf, toldRows } from './factSheet.ts'
import { summarySigner, signatureOf, summaryTitleOf } from './frame.ts'

const MAX_GUIDING_SENTENCES = 8
/** In Chinese characters. A summary is about half as long again as its facts. */
const LENGTH = { min: 1_000, max: 5_000, step: 500, growth: 1.5 }

function lengthFor(entered: Entered): number {
  const size = sheetOf(entered).join('').length / (entered.context.lang === 'en' ? 3 : 1)
  const rounded = Math.round((size * LENGTH.growth) / LENGTH.step) * LENGTH.step
  return Math.min(LENGTH.max, Math.max(LENGTH.min, rounded))
}

const part = (name: string, lines: readonly string[]): string[] =>
  lines.length > 0 ? [[`【${name}】`, ...lines].join('\n- ')] : []

export function writingRequest(entered: Entered, committee: string, today: string): string {
  const { context, guiding, rows, lists } = entered
  const { facts, request } = context.words
  const author = summarySigner(context, committee)
  const themes = Map.groupBy(toldRows(entered), ({ theme }) => theme ?? '')
  const unreported = rows.filter(({ row, theme }) => theme === null && isUnreported(row))
  return [
    request(summaryTitleOf(context, author), signatureOf(context, author, today), lengthFor(entered)).join(
      '\n- ',
    ),
    ...part(facts.guiding, guiding.slice(0, MAX_GUIDING_SENTENCES)),
    ...[...themes].flatMap(([name, own]) =>
      part(
        name,
        own.map(({ line }) => line),
      ),
    ),
    ...part(
      facts.unreported,
      unreported.map(({ line }) => line),
    ),
    ...lists.flatMap(({ name, lines }) => part(facts[name], lines)),
  ].join('\n\n')
}
