import type { Block } from './block.ts'
import { type BlockLabel, printNumber, sameRun, typedNumber, type TypedNumber } from './numbering.ts'
import { narrow } from './numerals.ts'

/** The list number that starts a paragraph's text: 1、, (1) or ①. 3、4月 are months. */
export function paragraphNumber(text: string): TypedNumber | null {
  const number = typedNumber(text)
  if (number === null || number.level < 3) return null
  return text.startsWith(`${number.value}、${number.value + 1}月`) ? null : number
}

/** Another number in the same style, full-width digits included. */
export const renumbered = ({ text }: TypedNumber, value: number): string =>
  /[０-９]/u.test(text)
    ? text.replace(
        /[０-９]+/u,
        String(value).replace(/\d/gu, (digit) => '０１２３４５６７８９'.charAt(Number(digit))),
      )
    : printNumber(text, value)

const DASH = /^(?:[•·●▪■◆]\s*|[*–-]\s+|-(?=\p{L}))/u

/** The list number or the dash that starts a text; '' for none. */
export const listMarker = (text: string): string => paragraphNumber(text)?.text ?? DASH.exec(text)?.[0] ?? ''

/** The marker of a list's next entry: 2、 after 1、, and a dash after a dash. */
export function nextMarker(marker: string): string {
  const number = typedNumber(marker)
  return number === null ? listMarker(marker) : renumbered(number, number.value + 1)
}

/** Numbers of one list have the same key. 1、 and 1. are often mixed, while ① is a level below (1). */
export const listKey = ({ level, text }: TypedNumber): number =>
  level < 3 || /\d/u.test(narrow(text)) ? level : 5

/** Paragraphs whose typed number repeats or skips one, with the number that is due. A 1 starts a new list. */
export function misnumbered(
  blocks: readonly Block[],
  labels: readonly BlockLabel[],
): { block: Block; due: string }[] {
  const last: (number | undefined)[] = []
  return blocks.flatMap((block, index) => {
    const isTyped = block.kind === 'paragraph'
    const number = typedNumber(isTyped ? block.text : (labels[index]?.number ?? ''))
    if (number === null) {
      if (block.kind === 'heading' || block.kind === 'monthlyItem') last.length = 0
      return []
    }
    const key = number.level < 3 ? number.level : listKey(number)
    const previous = last[key]
    const isListed = isTyped && paragraphNumber(block.text) !== null
    const due = isListed && previous !== undefined && number.value !== 1 ? previous + 1 : number.value
    last.length = key
    last[key] = due
    return due === number.value ? [] : [{ block, due: renumbered(number, due) }]
  })
}

/** Goals and monthly items whose typed number repeats or skips one within their run. A 1 starts a new list. */
export function misnumberedEntries(
  blocks: readonly Block[],
  labels: readonly BlockLabel[],
): { block: Block; due: string }[] {
  let due = 0
  return blocks.flatMap((block, index) => {
    const { kind } = block
    const number = kind === 'goal' || kind === 'monthlyItem' ? typedNumber(labels[index]?.number ?? '') : null
    if (number === null) return []
    const before = typedNumber(labels[index - 1]?.number ?? '')
    const continues =
      sameRun(blocks[index - 1], block) && before !== null && listKey(before) === listKey(number)
    due = continues && number.value !== 1 ? due + 1 : number.value
    if (due === number.value || typeof block.number !== 'string') return []
    return [{ block, due: renumbered(number, due) }]
  })
}
