/** Reads a printed row back into the words of its entry's fields: the inverse of `printedRows`. */
import { FIELD_NAMES, type FieldName, isBlankValue } from '#shared/plan/fields/fields.ts'
import { type Amount, ceilingOf, type Plan } from '#shared/plan/plan.ts'
import { saysPending } from '../reader/entries.ts'
import { costsNothing, parseFrequency, parseMoney } from '../reader/values.ts'
import type { AnnexColumn } from '../render/annex.ts'
import { moneyWithUnit, showAmount } from '../render/notes.ts'
import { onOneLine } from './cells.ts'
import { PRINTED_WORDS } from './printedRows.ts'
import { TABLE_WORDS } from './words.ts'

type Lang = Plan['lang']

export type RowCells = Partial<Record<AnnexColumn, string>>
/**
 * A field is absent if the row does not speak of it. `remark` is what the notes say beside the fields, and `outdated` is
 * a working or a range in them that contradicts the figure.
 */
export type RowWords = Partial<Record<FieldName | 'outdated', string>> & { remark: string }

/** 15000 NT$, which a text writes as NT$15000. */
const SIGN_AFTER = /(\d[\d,.–—]*) ([A-Z]+\$)/u

const BREAK = /\s*[\n\t]\s*/gu
const BREAK_BETWEEN_FIGURES = /(?<=\p{N})\s*[\n\t]\s*(?=\p{N})/gu

/** A cell's words on one line. 300 above 200 becomes a list, because 300 200 would read as one number. */
export function cellLine(cells: RowCells, column: AnnexColumn, lang: Lang): string {
  const lines = (cells[column] ?? '')
    .trim()
    .replace(column === 'owners' ? BREAK : BREAK_BETWEEN_FIGURES, lang === 'en' ? ', ' : '、')
    .replace(BREAK, '\n')
  return column === 'title' ? onOneLine(lines) : lines.replaceAll('\n', ' ')
}

/** Stands for a value in a pattern of `PRINTED_WORDS`. */
const VALUE = '\0'

/** The value that a text has in place of `VALUE`; null if it has another form. Any number may stand for a 1. */
function valueIn(pattern: string, text: string): string | null {
  const source = pattern.replace(/[().]/gu, '\\$&').replace('1', '\\d+').replace(VALUE, '(.+)')
  return new RegExp(`^${source}$`, 'u').exec(text)?.[1] ?? null
}

/** The currency that the heading 经费（元） names; '' if it names none. */
export const unitIn = (heading: string): string => /[（(]([^（()）]+)[）)]$/u.exec(heading.trim())?.[1] ?? ''

/** The column that an annex in this language heads with these words. */
export function annexColumnOf(heading: string, lang: Lang): AnnexColumn | undefined {
  const { number, notes } = PRINTED_WORDS[lang]
  const name = heading.replace(/[（(][^（()）]+[）)]\s*$/u, '').trim()
  const headings: Record<AnnexColumn, string> = { number, notes, ...TABLE_WORDS[lang].columns }
  return (Object.keys(headings) as AnnexColumn[]).find((column) => headings[column] === name)
}

/** An item's time is followed by its frequency. */
export function timeWords(time: string): Record<'due' | 'frequency', string> {
  const starts = [0, ...Array.from(time.matchAll(/[\s，,]+|月份?/gu), (gap) => gap.index + gap[0].length)]
  const start = starts.find((at) => parseFrequency(time.slice(at)) !== null) ?? time.length
  return { due: time.slice(0, start).replace(/[\s，,]+$/u, ''), frequency: time.slice(start).trim() }
}

/** The bound that a note such as 估算（400元×20） names for its figure, and the rest of that note. */
function boundIn(note: string, lang: Lang): { comparator?: Amount['comparator']; detail: string } {
  const { aside, bounds } = PRINTED_WORDS[lang]
  for (const comparator of ['about', '<=', '>='] as const) {
    const detail = note === bounds[comparator] ? '' : valueIn(aside(bounds[comparator], VALUE), note)
    if (detail !== null) return { comparator, detail }
  }
  return { detail: note }
}

function budgetWords(figure: string, note: string, unit: string, lang: Lang): RowWords {
  const { aside, leftOut, sameBudget } = PRINTED_WORDS[lang]
  const isShared = valueIn(sameBudget(VALUE, 1), note) !== null
  const uncounted = valueIn(leftOut(VALUE), note)
  const { comparator, detail } = boundIn(isShared ? '' : (uncounted ?? note), lang)
  if (figure === '') {
    // A shared budget belongs to the row that counts it.
    if (isShared) return { remark: '' }
    if (uncounted !== null || costsNothing(note)) return { budget: uncounted ?? note, remark: '' }
    return parseMoney(detail) ? { budget: '', remark: '', outdated: detail } : { budget: '', remark: detail }
  }
  const amount = parseMoney(figure, unit)
  if (amount === null) return { budget: figure, remark: detail }
  const isPlain =
    /^[\d\s,.万萬千]+$/u.test(figure.normalize('NFKC')) || figure === moneyWithUnit(amount.value, amount.unit)
  const shown = showAmount({ ...amount, ...(comparator && { comparator }) }, lang)
  const sum = isPlain || comparator ? shown.replace(SIGN_AFTER, '$2$1') : figure
  if (detail === '') return { budget: sum, remark: '' }
  const stated = parseMoney(detail, amount.unit)
  if (stated && !stated.per && ceilingOf(stated) !== ceilingOf(amount))
    return { budget: sum, remark: '', outdated: detail }
  // The figure is only the top of a range or a bound.
  if (stated && stated.comparator !== '=' && !comparator) return { budget: detail, remark: '' }
  const budget = aside(sum, detail)
  return parseMoney(budget)?.value === amount.value ? { budget, remark: '' } : { budget: sum, remark: detail }
}

/** `unit` is the currency of a bare figure. */
export function rowWords(cells: RowCells, isGoal: boolean, unit: string, lang: Lang): RowWords {
  const { separator, leftOut } = PRINTED_WORDS[lang]
  const cell = (column: AnnexColumn): string => {
    const text = cellLine(cells, column, lang)
    return isBlankValue(text) ? '' : text
  }
  const notes = cell('notes').split(separator)
  const last = notes.at(-1) ?? ''
  const status = !isGoal && saysPending(last) && valueIn(leftOut(VALUE), last) === null ? last : ''
  const note = (status === '' ? notes : notes.slice(0, -1)).join(separator)
  return {
    ...('target' in cells && { target: cell('target') }),
    ...(isGoal ? { due: cell('time') } : { ...timeWords(cell('time')), status }),
    owners: cell('owners'),
    ...budgetWords(cell('budget'), note, unit, lang),
  }
}

const withoutSpaces = (words = ''): string => words.replace(/\s/gu, '')

/** The fields in which a row now has other words. */
export const rewordedFields = (before: RowWords, after: RowWords): FieldName[] =>
  FIELD_NAMES.filter((name) => name in after && withoutSpaces(before[name]) !== withoutSpaces(after[name]))
