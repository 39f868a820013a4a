import * as Y from 'yjs'
import { endOfWords } from '#shared/plan/fields/fields.ts'
import { BlockId, EventId, PlanId, UserId } from '#shared/plan/ids.ts'
import { blocksOfText, documentOf } from '#shared/reading/inputs/textToBlocks.ts'
import { withoutStruck } from '#shared/reading/reader/text/struck.ts'
import { freeze } from '#shared/record/adoption/freeze.ts'
import { parseFrozen } from '#shared/record/adoption/frozen.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import { type AdoptedVersion, buildBaseline } from '#shared/plugins/year/progress/baseline/build.ts'
import { namingSentence } from '#shared/plugins/year/progress/baseline/names.ts'
import type { ProgressEvent, ReportContent } from '#shared/record/progress/events.ts'
import type { PossibleOwner } from '#shared/plugins/year/progress/owners.ts'
import { type Progress, rollUp } from '#shared/plugins/year/progress/rollUp.ts'
import { INITIAL_STATE, reduce } from '#shared/record/reduce.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import type { Text } from '#shared/writing/change/change.ts'
import type { EntryRef } from '#shared/writing/operations.ts'

export const YEAR_PLAN = `2026年工会工作计划
一、工作目标
1、新建兴趣小组6个。
2、职工满意率达到90%。
3、实现安全生产零事故。
4、进一步增强工会的凝聚力。
二、主要措施
每季度召开一次委员会议。
三、月程安排
三月份：
举办女职工健步走，经费2000元
五月份：
组织职工体检（负责人：王芳）
九月份：
举办趣味运动会，经费3000元
`

const padded = (index: number): string => String(index).padStart(22, '0')
export const eventId = (index: number): EventId => EventId.parse(padded(index))
export const userId = (index: number): UserId => UserId.parse(padded(index))

/** Blocks are numbered in order, so a line that is edited in place keeps its id. */
export function versionOf(text: string | Text, adoptedOn = '2026-01-08'): AdoptedVersion {
  let count = 0
  const { front, blocks } =
    typeof text === 'string' ? blocksOfText(documentOf(text), () => BlockId.parse(`b${count++}`)) : text
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  return {
    id: PlanId.parse(padded(0)),
    frozen: parseFrozen(freeze(doc).canonical),
    adoptedOn,
  }
}

export const baselineOf = (text: string, ...amendments: string[]): Baseline =>
  buildBaseline(versionOf(text), ...amendments.map((one) => versionOf(one)))

/** The prose of a text that names work and no owner, as a program refers to it: the sentence that names each measure. */
export function measuresIn(text: Text): (EntryRef & { title: string })[] {
  const texts = new Map(withoutStruck(text.blocks).map(({ id, text: words }) => [id, words]))
  const { items, measures } = buildBaseline(versionOf(text))
  return measures.flatMap(({ block, title, quote, owners, proposed, into }) => {
    const sentence = namingSentence(title, quote).trim()
    const start = texts.get(block)?.indexOf(sentence) ?? -1
    const isItem = items.some((item) => item.block === block && sentence.includes(item.quote))
    if (!proposed || into !== undefined || owners.length > 0 || start < 0 || isItem) return []
    return { block, kind: 'monthlyItem', index: 0, span: { start, end: start + endOfWords(sentence) }, title }
  })
}

/** The keys of the occurrences of the items that contain `words`. */
export const workKeys = ({ items }: Baseline, words: string): string[] =>
  items
    .filter(({ task }) => task.includes(words))
    .flatMap(({ occurrences }) => occurrences.filter(({ removed }) => !removed).map(({ key }) => key))

export const reported = (content: Partial<ReportContent>): ProgressEvent => ({
  kind: 'progress-reported',
  content: { date: '2026-03-08', ...content },
})

export function progressOf(
  baseline: Baseline,
  bodies: ProgressEvent[],
  roster: PossibleOwner[] = [],
): Progress {
  const events = bodies.map((body, index) => ({ id: eventId(index), author: userId(0), at: index, body }))
  return rollUp(baseline, reduce(INITIAL_STATE, events).progress, roster)
}
