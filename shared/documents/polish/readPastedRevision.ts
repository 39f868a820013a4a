/** Reads pasted text into lines and tables, without Markdown's marks. */
import { DIVIDER, FENCE, plainMarkdown, RULE } from '#shared/reading/inputs/markdown.ts'
import { monthHeadingOf } from '#shared/reading/reader/values.ts'
import type { Printed } from '../review/base.ts'
import { comparedLineKey, unitKey, unitsOf } from '../review/lineUnits.ts'
import { wordCellText, tableBlock, textBlock, type WordBlock } from '../review/wordBody.ts'

/** Stands for a rule or a code fence, which may separate the text from remarks on it. */
export const BREAK = textBlock()

const INVISIBLE = /[\u00ad\u200b\u200c\u200e\u200f\u2060\ufeff]|(?![\t\n])\p{Cc}/gu
const REASONING = /<think(?:ing)?>[^]*?<\/think(?:ing)?>/gu
const CITATION = /\[(?:citation:\s?|\^)\d+\^?\]|【\d+(?::\d+)?†[^】]*】/gu
const DRAWN_RULE = /^(?:[=＝—─━_-]\s*){3,}$|^"""$/u
const IMAGE = /!\[[^\]\n]*\]\([^)\n]*\)|^[[【](?:图片|圖片|image)[^\]】]*[\]】]$/giu

/** `keeps` is the plan's text: a sign that it uses itself is no mark. */
function withoutMarks(text: string, keeps: string): string {
  const link = /\[([^\]\n]+)\]\([^)\s]+\)/gu
  const bare = text
    .replace(IMAGE, '')
    .replace(CITATION, '')
    .replace(link, '$1')
    .replace(/~~[^~]+~~/gu, '')
  const guarded = keeps.includes('*') ? bare.replace(/(?<![*\\])\*(?!\*)/gu, '\\*') : bare
  const { words } = plainMarkdown(guarded.replace(/\*{3}/gu, '**').replace(/&nbsp;|&emsp;/gu, ' '))
  return (keeps.includes('**') ? words : words.replaceAll('**', '')).trim()
}

export function readPastedRevision(pasted: string, printed: readonly Printed[]): WordBlock[] {
  const units = unitsOf(printed)
  const tables = printed.flatMap(({ rows }) => (rows ? [rows] : []))
  const own = new Set([
    ...units.map(unitKey),
    ...tables.flat(2).map((cell) => comparedLineKey(wordCellText(cell))),
  ])
  const keeps = printed.map(({ text }) => text).join('\n')
  const typed = units.filter(({ line }) => !line.rows).map(({ text }) => text)
  const [hasBars, hasTabs] = [
    typed.some((text) => text.includes('|')),
    typed.some((text) => text.includes('\t')),
  ]
  const hasMonths = printed.some(({ index }) => index < 0)
  const plain = (text: string): string => (own.has(comparedLineKey(text)) ? text : withoutMarks(text, keeps))

  const cellsOf = (line: string): string[] | null => {
    const inner = /^\|(.*)\|$/u.exec(line.trim())?.[1]
    if (inner !== undefined && (!hasBars || tables.length > 0)) return inner.split(/(?<!\\)\|/u)
    const fields = line.split('\t')
    const fits = tables.some((rows) => rows.some(({ length }) => length === fields.length))
    return fields.length > 1 && fits && !hasTabs ? fields : null
  }

  function linesOf(line: string): WordBlock[] {
    const [, signs = '', rest = ''] = /^(?:>\s*)*(#{1,6}(?!#))?\s*(.*?)(?:\s+#+)?$/u.exec(line) ?? []
    return plain(rest.replace(/^[-*+]\s+(?=\S)/u, '• '))
      .split('\n')
      .flatMap((text) => {
        // 三月份：召开… stands for a month heading and its first item.
        const month = text.slice(
          0,
          hasMonths && !own.has(comparedLineKey(text)) ? (monthHeadingOf(text)?.length ?? 0) : 0,
        )
        const isRunIn = /[：:]\s*$/u.test(month) && own.has(comparedLineKey(month))
        return isRunIn ? [month, text.slice(month.length)] : text
      })
      .filter((text) => comparedLineKey(text.trim()) !== '')
      .map((text) => ({ ...textBlock(text.trim()), style: signs && String(Math.max(1, signs.length - 1)) }))
      .map((block) => (block.text.length > 30 ? { ...block, style: '' } : block))
  }

  const blocks: WordBlock[] = []
  let rows: string[][] = []
  const source = pasted.toWellFormed().replace(/\r\n?|[\v\f\u0085\u2028\u2029]/gu, '\n')
  for (const raw of [...source.replace(INVISIBLE, '').replace(REASONING, '').split('\n'), '']) {
    const line = raw.trim()
    const isOwn = line !== '' && own.has(comparedLineKey(line))
    if (!isOwn && DIVIDER.test(line)) continue
    const cells = isOwn && rows.length === 0 ? null : cellsOf(raw)
    if (cells) {
      rows.push(cells.map((cell) => plain(cell.trim())))
      continue
    }
    if (rows.length > 0) blocks.push(tableBlock(rows))
    rows = []
    if (isOwn) blocks.push(textBlock(line))
    else if (RULE.test(line) || FENCE.test(line) || DRAWN_RULE.test(line)) blocks.push(BREAK)
    else blocks.push(...linesOf(line))
  }
  return blocks
}
