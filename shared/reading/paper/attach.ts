/** Attaches the annex to a plan's text. A Chinese plan names and numbers it as in GB/T 9704, §7.3.4 and §7.3.7. */
import { numeralValue } from '#shared/plan/numbering/numerals.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { NoticePart } from '../reader/frontMatter.ts'
import { ANNEX_COLUMNS, ANNEX_IDS } from '../render/annex.ts'
import { paragraph } from '../render/build.ts'
import { noticePartsByIndex } from '../render/parts.ts'
import type { RenderedBlock, RenderedTable, TextBlock } from '../render/tree.ts'
import { blockText, isBlankParagraph, isTitleBlock, runsText, sliceRuns } from '../render/walk.ts'
import { PRINTED_WORDS } from '../table/printedRows.ts'

/** 附件, 附件2 or 附件：经费预算表, where it heads an attachment. */
const HEAD = /^\s*附\s?件\s?(\d{1,2}|[一二三四五六七八九十]{1,2})?(?:[:：\s]+|$)/u
const NOTE_START = /^\s*附\s?件\s?[:：]\s*/u
const ITEM_NUMBER = /(?<=^|[\s:：;；])(\d{1,2})(\s?[.．、] ?)/gu

type Parts = ReadonlyMap<number, NoticePart>
/** `at` is the index of the block that heads it. */
type Attachment = { at: number; number: number | null; name: string }

const textAt = (blocks: readonly RenderedBlock[], at: number): string => {
  const block = blocks[at]
  return block && 'runs' in block ? blockText(block) : ''
}

const isFilled = (block: RenderedBlock): boolean => !isBlankParagraph(block)

/** The attachments that the text holds. A label on its first line makes the plan itself another paper's attachment. */
function attachmentsIn(blocks: readonly RenderedBlock[], parts: Parts): Attachment[] {
  const first = blocks.findIndex(isFilled)
  return blocks.flatMap((_, at) => {
    const head = HEAD.exec(textAt(blocks, at))
    if (head === null || at === first || (parts.get(at) ?? 'label') !== 'label') return []
    const below = blocks.findIndex((block, index) => index > at && isFilled(block))
    const hasTitle = parts.get(below) === 'annexTitle' || isTitleBlock(blocks[below])
    const name = head.input.slice(head[0].length) || (hasTitle ? textAt(blocks, below) : '')
    return { at, number: head[1] ? numeralValue(head[1]) : null, name: name.trim() }
  })
}

/** The indexes of the lines of the last note that lists attachments. */
function lastNote(parts: Parts): number[] {
  const start = [...parts].findLast(([, part]) => part === 'note' || part === 'numberedNote')?.[0]
  if (start === undefined) return []
  return [start, ...[...parts].flatMap(([at, part]) => (part === 'noteItem' && at > start ? at : []))]
}

/** Inserts words after the start of a block that matches, in that start's format. */
function inserted(block: RenderedBlock, start: RegExp, words: string): RenderedBlock {
  const at = 'runs' in block ? start.exec(runsText(block.runs))?.[0].length : undefined
  if (!('runs' in block) || !at) return block
  const before = sliceRuns(block.runs, 0, at)
  const runs = before.map((run) => (run === before.at(-1) ? { ...run, text: run.text + words } : run))
  return { ...block, runs: [...runs, ...sliceRuns(block.runs, at, Infinity)] }
}

const noteLine = (text: string): TextBlock => ({ ...paragraph(text), id: ANNEX_IDS.note })

/** Where a new note goes: after the body's last line, and so before its signature and its attachments. */
function endOfBody(blocks: readonly RenderedBlock[], attachments: readonly Attachment[]): number {
  const end = attachments[0]?.at ?? blocks.length
  // The signature of a cover letter is above the plan's title.
  const title = blocks.slice(0, end).findLastIndex(isTitleBlock)
  const signature = blocks.findIndex((block, at) => at > title && at < end && block.type === 'signature')
  return blocks.slice(0, signature < 0 ? end : signature).findLastIndex(isFilled) + 1
}

/** The text with the annex in its list of attachments, and the annex's number; null if it is the only one. */
function withNote(
  text: readonly RenderedBlock[],
  name: string,
): { blocks: readonly RenderedBlock[]; number: number | null } {
  const parts = noticePartsByIndex(text)
  const attachments = attachmentsIn(text, parts)
  const noteLines = lastNote(parts)
  const [start, last] = [noteLines[0], noteLines.at(-1)]
  const note = noteLines.map((at) => textAt(text, at)).join('\n')
  // The 3. of 附件：3.8活动方案 starts no list.
  const listed = [...note.matchAll(ITEM_NUMBER)].filter((item, at) => Number(item[1]) === at + 1)
  const hasLoneName = listed.length === 0 && note.replace(NOTE_START, '').trim() !== ''
  const count = Math.max(
    Number(hasLoneName),
    attachments.length,
    listed.length,
    ...attachments.map(({ number }) => number ?? 0),
  )
  // A lone attachment has no number until there is a second.
  const blocks = text.map((block, at) => {
    if (at === start && hasLoneName) return inserted(block, NOTE_START, '1. ')
    const isLone = count === 1 && attachments[0]?.at === at && attachments[0].number === null
    return isLone ? inserted(block, /^\s*附\s?件/u, '1') : block
  })
  const number = count === 0 ? null : count + 1
  const own = number === null ? name : `${number}${listed.at(-1)?.[2] ?? '. '}${name}`
  if (last !== undefined)
    return { blocks: blocks.toSpliced(last + 1, 0, noteLine(number === null ? `1. ${name}` : own)), number }
  const others = attachments.map((one, at) => `${one.number ?? at + 1}. ${one.name}`)
  const [first, ...rest] = [...(attachments.every((one) => one.name) ? others : []), own]
  const lines = [`附件：${first}`, ...rest].map(noteLine)
  return { blocks: blocks.toSpliced(endOfBody(text, attachments), 0, ...lines), number }
}

export function withAnnex(
  text: readonly RenderedBlock[],
  table: RenderedTable,
  lang: Plan['lang'],
): RenderedBlock[] {
  const { name } = PRINTED_WORDS[lang]
  const { blocks, number } = lang === 'en' ? { blocks: text, number: null } : withNote(text, name)
  const label = lang === 'en' ? 'Annex' : `附件${number ?? ''}`
  // On an upright page, a column of targets leaves the sentences too little room.
  const isWide = table.columns === ANNEX_COLUMNS.length
  return [
    ...blocks,
    { ...paragraph(label, 'left'), id: ANNEX_IDS.label, page: isWide ? 'landscape' : 'portrait' },
    { ...paragraph(name, 'center'), id: ANNEX_IDS.title },
    table,
  ]
}
