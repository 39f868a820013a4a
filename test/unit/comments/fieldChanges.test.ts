/** Suggestions, conflicts and comparisons name their entry and field. */
import { describe, expect, test, vi } from 'vitest'
import * as Y from 'yjs'
import { fieldChanges, onScreen } from '../../../client/features/fieldChanges/fieldChanges.ts'
import { bothOwners } from '../../../client/features/conflicts/bothOwners.ts'
import { describeConflict } from '../../../client/features/conflicts/describeConflict.ts'
import { compareTexts } from '../../../client/features/history/compareTexts.ts'
import { locateThreads, withContexts } from '#shared/documents/export/comments.ts'
import { buildReport, marginThreads, threadText } from '#shared/documents/export/discussion.ts'
import type { FieldChange } from '#shared/documents/fieldChanges/compareFields.ts'
import { fieldChangesOfPatch } from '#shared/documents/fieldChanges/fieldChangesOfPatch.ts'
import { suggestedFields } from '#shared/documents/fieldChanges/suggestedFields.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { quoteOf, suggestedText } from '#shared/record/threads.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { applyChoice } from '#shared/writing/merge/resolve.ts'
import { at } from '#shared/text/merge/node.ts'
import { importDoc } from '../../harness/exporting.ts'
import type { Edit } from '../../harness/merge/editor.ts'
import { linesOf } from '../../harness/merge/prose.ts'
import { fork, threeWay } from '../../harness/merge/replicas.ts'
import { SOURCES } from '../../harness/suggesting.ts'
import {
  addBlock,
  all,
  edited,
  insertAfter,
  moveBefore,
  planDoc,
  replace,
  setAttribute,
  toMonth,
} from '../merge/plan.ts'

vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => 'en' }))

const englishPlan = (): Y.Doc =>
  importDoc(`# Oakfield PTA plan 2027
## Goals
1. Raise funds (Target: £8,000; Due: 12 June)
## Calendar
May:
1. Quiz night (Budget: £200)
2. Plant sale (Owner: Ann Lee)
June:
1. Summer fair (Budget: £500)
2. Sports day
3. Leavers' disco`)

const lines = (fields: readonly FieldChange[]): string[] =>
  fields.map(({ entry, field, before, after }) => `${entry}, ${field}: ${before} → ${after}`)

const suggest = (doc: Y.Doc, edit: Edit) => SOURCES.建议模式(fork(3, doc), edited(doc, 2, edit))

describe('a suggestion', () => {
  test.each<[string, () => Y.Doc, Edit]>([
    ['Summer fair, months: June → May', englishPlan, toMonth('Summer fair', 5)],
    ['Raise funds, figure: £8,000 → £7,000', englishPlan, replace('8,', '7,')],
    ['Raise funds, time: 12 June → 13 June', englishPlan, replace('12', '13')],
    ['Plant sale, owners: Ann Lee → Tom Lee', englishPlan, replace('Ann', 'Tom')],
    ['Sports day, owners:  → Tom', englishPlan, insertAfter('Sports day', ' (Owner: Tom)')],
    ['举办女职工讲座, amount: 3,000 元 → 5,000 元', planDoc, replace('3000', '5000')],
    ['金秋助学, owners: 陈静 → 赵敏', planDoc, replace('陈静', '赵敏')],
    ['金秋助学, months: September → October', planDoc, replace('9月', '10月')],
  ])('says "%s", also once it is accepted', (line, create, edit) => {
    const plan = suggest(create(), edit)
    const thread = at(plan.threads, 0)
    expect(lines(suggestedFields(plan.doc, thread, onScreen()).fields)).toEqual([line])
    expect(plan.acceptAll()).toEqual(['applied'])
    expect(lines(suggestedFields(plan.doc, thread, onScreen()).fields)).toEqual([line])
  })

  test('that moves a line under another month’s heading names both months', () => {
    const doc = importDoc(
      '# Plan 2027\n## Calendar\n### May\nQuiz night\n\nPlant sale\n### June\nSports day\n\nSummer fair',
    )
    const plan = suggest(doc, moveBefore('Summer fair', 'Plant sale'))
    expect(lines(suggestedFields(plan.doc, at(plan.threads, 0), onScreen()).fields)).toEqual([
      'Summer fair, months: June → May',
    ])
  })

  test('of another month is placed on its item, and the report has both months', () => {
    const plan = suggest(englishPlan(), toMonth('Sports day', 5))
    const thread = at(plan.threads, 0)
    const [located] = locateThreads(plan.doc, [thread], () => ({ author: '', date: new Date(0) }))
    const item = blocksOfDoc(plan.doc).blocks.find(({ text }) => text === 'Sports day')
    expect([located?.range?.from.block, quoteOf(thread)]).toEqual([item?.id, 'Sports day'])
    expect(threadText(thread, 'en')).toBe('Move from June to May: “Sports day”')
  })

  test('that a script posted on one digit, without context, shows the whole figure and its field', () => {
    const doc = englishPlan()
    const { id } = at(
      blocksOfDoc(doc).blocks.filter(({ text }) => text.includes('£8')),
      0,
    )
    const anchor = { block: id, from: '', to: '', quote: '8', before: '', after: '' }
    const shown = at(withContexts(doc, [{ anchor, suggestion: '7' }]), 0)
    expect(suggestedText(shown)).toEqual({ before: '£8,000', after: '£7,000' })
    expect(lines(suggestedFields(doc, shown, onScreen()).fields)).toEqual([
      'Raise funds, figure: £8,000 → £7,000',
    ])
  })
})

describe('an item’s words that are cut, and pasted as an item of another month', () => {
  test.each([
    ['Summer fair (Budget: £500)', 'Quiz night', 'June → May'],
    ['Sports day', 'Plant sale', 'June → May'],
    ["Leavers' disco", 'Plant sale', 'June → May'],
    ['Quiz night (Budget: £200)', 'Sports day', 'May → June'],
    ['Plant sale (Owner: Ann Lee)', "Leavers' disco", 'May → June'],
  ])('are one suggestion that leaves no empty item: %s', (words, above, months) => {
    const doc = englishPlan()
    const plan = suggest(doc, all(replace(words, ''), addBlock(above, words)))
    expect(
      plan.threads.flatMap((thread) => lines(suggestedFields(plan.doc, thread, onScreen()).fields)),
    ).toEqual([expect.stringContaining(months)])
    expect(plan.acceptAll()).toEqual(['applied'])
    const result = linesOf(plan.doc)
    expect(result.toSorted()).toEqual(linesOf(doc).toSorted())
    expect(result[result.indexOf(words) - 1]).toContain(above)
    expect(plan.text.match(/^(?:May|June):/gmu)).toEqual(['May:', 'June:'])
  })

  test('take their month’s heading away if they were its only item', () => {
    const words = '组织春季健步走，奖品3000元。'
    const plan = suggest(planDoc(), all(replace(words, ''), addBlock('走访困难', words)))
    expect(plan.acceptAll()).toEqual(['applied'])
    expect(plan.text).toMatch(/3\.组织春季健步走，奖品3000元。\s*四、分工/u)
  })
})

function clash(doc: Y.Doc, ours: Edit, theirs: Edit) {
  const merged = threeWay(doc, edited(doc, 2, ours), edited(doc, 3, theirs))
  expect(merged.conflicts).toHaveLength(1)
  return { doc: merged.doc, conflict: at(merged.conflicts, 0) }
}
const owner = (name: string): Edit => replace('(Budget: £500', `(Owner: ${name}; Budget: £500`)

describe('a conflict', () => {
  test('over a field that was empty has the entry, the field and both whole values', () => {
    const { doc, conflict } = clash(englishPlan(), owner('Sue Baker'), owner('Tom Baker'))
    expect(fieldChangesOfPatch(doc, conflict.patch, onScreen())).toMatchObject({
      entry: 'Summer fair',
      fields: [{ field: 'owners' }],
    })
    expect(describeConflict(conflict, 'en')).toMatchObject({
      isField: true,
      base: '',
      theirs: 'Tom Baker',
      ours: 'Sue Baker',
      before: '',
      after: '',
    })
  })

  test.each<[string, () => Y.Doc, Edit, Edit]>([
    ['Summer fair (Owner: Tom, Sue; Budget: £500)', englishPlan, owner('Sue'), owner('Tom')],
    ['Plant sale (Owner: Tom Lee, Sue Lee)', englishPlan, replace('Ann', 'Sue'), replace('Ann', 'Tom')],
    [
      'Plant sale (Owner: Ann Lee, Tom, Sue)',
      englishPlan,
      insertAfter('Lee', ', Sue'),
      insertAfter('Lee', ', Tom'),
    ],
    ['金秋助学\t陈红、陈敏', planDoc, replace('静', '敏'), replace('静', '红')],
    [
      '走访困难职工（负责人：李红、王芳）。',
      planDoc,
      insertAfter('困难职工', '（负责人：王芳）'),
      insertAfter('困难职工', '（负责人：李红）'),
    ],
  ])('over an owner can keep both: %s', (line, create, ours, theirs) => {
    const { doc, conflict } = clash(create(), ours, theirs)
    const patch = bothOwners(doc, conflict)
    expect(patch && applyChoice(doc, { ...conflict, patch }, 'ours')).toBe('applied')
    expect(linesOf(doc).join('\n')).toContain(line)
  })

  test('over a sum cannot keep both', () => {
    const { doc, conflict } = clash(englishPlan(), replace('500', '600'), replace('500', '700'))
    expect(bothOwners(doc, conflict)).toBeNull()
  })
})

function compared(doc: Y.Doc, edit: Edit): string[] {
  const now = edited(doc, 2, edit)
  const [before, after] = [blocksOfDoc(doc), blocksOfDoc(now)]
  const fieldsOf = fieldChanges(readPlan(before.front, before.blocks), readPlan(after.front, after.blocks))
  return compareTexts(before.blocks, after.blocks, now, Y.encodeStateVector(doc)).flatMap((change) =>
    change.kind === 'same' ? [] : lines(fieldsOf(change)).join(),
  )
}

describe('a comparison', () => {
  test('follows goals that were reworded and changed places', () => {
    const [before, after] = ['举办培训4期；发展会员20人', '发展新会员30人；举办业务培训4期']
    const doc = importDoc(`# 工会2027年工作计划\n## 一、工作目标\n1、${before}。`)
    expect(compared(doc, replace(before, after))).toEqual([
      expect.stringMatching(/^[^,]*会员[^,]*, figure: 20 人 → 30 人$/u),
    ])
  })

  test('has both months of an item that moved, and nothing about the one that took over its heading', () => {
    expect(compared(englishPlan(), toMonth('Summer fair', 5))).toEqual(['Summer fair, months: June → May'])
  })

  test('has both headings of an item that states its own date', () => {
    const doc = importDoc('# Plan 2027\n## Calendar\nJune:\n1. Summer fair (Date: 12 June)')
    expect(compared(doc, setAttribute('Summer fair', 'months', '7'))).toEqual([
      'Summer fair, monthHeading: June → July',
    ])
  })
})

const byline = () => ({ author: '', date: new Date(0) })
const chinesePlan = (): Y.Doc =>
  importDoc(
    '2027年工作计划\n一、月程安排\n三月份：\n1、春游（负责人：王芳；经费：800元）\n2、合唱比赛，经费600元\n3、体检',
  )

const tablePlan = (): Y.Doc =>
  importDoc(
    '# 2027年工作计划\n\n## 活动安排\n\n| 月份 | 活动 | 负责人 | 经费 |\n|---|---|---|---|\n| 三月 | 两癌筛查 | 吴丽 | 1.5万 |',
  )

describe('the consultation report', () => {
  test.each<[string, string, () => Y.Doc, Edit]>([
    ['一、月程安排\n“春游”', '建议经费由800元改为700元', chinesePlan, replace('800', '700')],
    [
      '一、月程安排\n“春游”',
      '建议经费由800元改为8000元（400元×20）',
      chinesePlan,
      replace('800元', '=400*20'),
    ],
    ['一、月程安排\n“春游”', '建议删去负责人（原为王芳）', chinesePlan, replace('负责人：王芳；', '')],
    ['一、月程安排\n“合唱比赛”', '建议经费由600元改为900元', chinesePlan, replace('600', '900')],
    ['一、月程安排\n“体检”', '建议负责人定为李明', chinesePlan, insertAfter('体检', '（负责人：李明）')],
    ['活动安排\n“两癌筛查”', '建议经费由15000元改为18000元', tablePlan, replace('1.5万', '18000')],
    ['Calendar\n“Quiz night”', 'Change the budget from £200 to £250', englishPlan, replace('200', '250')],
  ])('names %j and says "%s", also once that is accepted', (passage, text, create, edit) => {
    const plan = suggest(create(), edit)
    const rows = () =>
      buildReport(plan.doc, renderDocument(plan.doc), { threads: plan.threads, byline }).rows.map((row) =>
        row.slice(1, 3),
      )
    expect(rows()).toEqual([[passage, text]])
    const [margin] = marginThreads(plan.doc, { threads: plan.threads, byline }, renderDocument(plan.doc).lang)
    expect(margin?.comments[0]?.text).toBe(text)
    plan.acceptAll()
    expect(rows()).toEqual([[passage, text]])
  })

  test('also quotes a wording that changes more than a field', () => {
    const { doc, threads } = suggest(chinesePlan(), replace('600元', '900元，自愿参加'))
    const [entry] = buildReport(doc, renderDocument(doc), { threads, byline }).entries
    expect(entry?.section).toBe('一、月程安排\n合唱比赛')
    expect(entry?.text).toMatch(/^建议经费由600元改为900元\n建议改为“.*自愿参加”$/u)
  })
})
