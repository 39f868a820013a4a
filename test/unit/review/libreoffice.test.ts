import { readFileSync } from 'node:fs'
import { unzipSync, zipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import { readReviewedFile } from '#shared/documents/review/reviewedFile.ts'
import { planTag } from '#shared/documents/review/stamp.ts'
import { EventId } from '#shared/plan/ids.ts'
import { textOfFile } from '#shared/reading/inputs/docx/docx.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { decide } from '#shared/record/decide.ts'
import { suggestedText } from '#shared/record/threads.ts'
import { CLERK, PLAN, planDoc, QUESTION, SOURCE } from '../../fixtures/review/plan.ts'
import { zipEntry } from '../../harness/exporting.ts'
import { editPart, ReviewedPlan } from '../../harness/wordReview.ts'

const fixture = (name: string): Buffer =>
  readFileSync(new URL(`../../fixtures/review/${name}.docx`, import.meta.url))

const REVIEWED = new ReviewedPlan(
  planDoc(
    `${SOURCE}| 订阅报刊 | 700元 | |\n`
      .replace('五件', '十件')
      .replace('3000', '5000')
      .replace('8000元 | ', '9000元 | 春节发放 ')
      .replace('本计划由办公室解释。\n\n', '')
      .replace('退休教师', '退休教师\n4、开展植树活动')
      .replace(/.*旧器材.*\n/u, ''),
  ),
).text

const RELEASED_IDS = [
  '4-NJ8sPvPi1WRE2KN_At3w',
  'L5T4T5zKMUdqPO5uC8UjyA',
  'NJz0GP0ucAoExJjnouzWvA',
  'TimQDQGnwy975-k6Jib_zg',
  'Ubl66pqogNjfWlg3KPRJbQ',
  'WddZRMzrE0YcZXFZP_Jhew',
  'c_3AnoH8KT2liK_sYgOkEg',
  'mBUbkXwbHBTPbmJUpzy5pQ',
  'oHGQ8uzthGy8zUOdujzjTQ',
  'ogySIhrMVn4dSDEvzknrDg',
  'vF5S6ttK_9TYBxgnZkX1Zg',
]

describe.each(['tracked', 'untracked'])('%s edits made in LibreOffice', (name) => {
  const bytes = fixture(name)

  test.each(['first to last', 'last to first'])('give the reviewer’s text once accepted %s', (order) => {
    const plan = new ReviewedPlan()
    plan.import(bytes)
    expect(plan.text).toBe(new ReviewedPlan().text)
    expect(plan.suggestions.map(({ author, word }) => [author, word])).toEqual(
      Array.from({ length: 8 }, () => [CLERK, { author: '赵校长' }]),
    )
    plan.acceptAll(order === 'first to last' ? plan.suggestions : plan.suggestions.reverse())
    expect(plan.text).toBe(REVIEWED)
    expect(
      renderPlan(plan.doc)
        .plan.monthly.filter(({ source }) => source !== 'prose')
        .map(({ months }) => months[0]),
    ).toEqual([3, 3, 3, 3, 4, 4, 6])
    plan.acceptAll()
    expect(plan.text).toBe(REVIEWED)
  })

  test('bring comments and replies, but not the exported comment again', () => {
    const plan = new ReviewedPlan()
    plan.import(bytes)
    expect(plan.threads.filter(({ text }) => text)).toMatchObject([
      { ...QUESTION, replies: [{ text: '定在植物园。', word: { author: '孙委员' } }] },
      { text: '“六月份：” → “七月份：”', anchor: { quote: '清点图书' } },
      { text: '请写明日期。', anchor: { quote: '向大会报告' }, word: { author: '孙委员' } },
    ])
  })

  test('add nothing the second time, even after acceptance or deletion', () => {
    const plan = new ReviewedPlan()
    const events = plan.import(bytes)
    expect(plan.import(bytes)).toEqual([])
    plan.acceptAll()
    for (const [index, { id }] of events.entries())
      plan.post({ id: EventId.parse(`${index}`.padStart(22, 'e')), body: { kind: 'erase', event: id } })
    expect(JSON.stringify([...plan.state.threads.byId])).not.toMatch(/赵校长|植树/u)
    expect(plan.import(bytes)).toEqual([])
  })

  test('get the ids that e98e80d gave them, so that a file imported then adds nothing', () => {
    const ids = new ReviewedPlan().import(bytes).map(({ id }) => id)
    expect(ids.toSorted()).toEqual(RELEASED_IDS)
  })

  test('keep what was written meanwhile, and flag edits of the same text', () => {
    const plan = new ReviewedPlan()
    plan.type('办好', '切实办好')
    plan.type('两场', '三场')
    plan.type('8000', '9000')
    plan.type('3000', '4000')
    plan.type('办公室', '委员会')
    plan.import(bytes)
    expect(plan.suggestions).toHaveLength(7)
    expect(plan.suggestions.filter(({ word }) => word?.contested).map(suggestedText)).toEqual([
      { before: '本计划由委员会解释。', after: '' },
      { before: '经费4000元', after: '经费5000元' },
    ])
    plan.acceptAll()
    expect(plan.text).toBe(REVIEWED.replace('办好', '切实办好').replace('两场', '三场'))
  })
})

const bytes = fixture('untracked')
const without = (pattern: RegExp): Uint8Array =>
  zipSync(unzipSync(bytes, { filter: ({ name }) => !pattern.test(name) }))

test('a paragraph or row that was edited after the import is not deleted without asking', () => {
  const plan = new ReviewedPlan()
  plan.import(bytes)
  plan.type('办公室', '委员会')
  plan.type('暂缓', '急需')
  expect(plan.acceptAll().filter((outcome) => outcome === 'changed')).toHaveLength(2)
  expect(plan.text).toMatch(/委员会解释.*急需/su)
})

test.each([/customXml/u, /custom\.xml/u])('the version survives without %s', (pattern) => {
  expect(textOfFile(without(pattern), TextDecoder)).toMatchObject({ document: { planTag: planTag(PLAN) } })
  expect(new ReviewedPlan().import(without(pattern))).toHaveLength(11)
})

test('a stamp of format 1 opens by the plan’s id, which the file lacks, if it is intact', () => {
  for (const path of Object.keys(unzipSync(bytes))) expect(zipEntry(bytes, path)).not.toContain(PLAN)
  expect(readReviewedFile(bytes, 'another plan', TextDecoder)).toBeNull()
  expect(readReviewedFile(without(/custom/u), PLAN, TextDecoder)).toBeNull()
  const truncated = editPart(
    without(/customXml/u),
    (xml) => xml.replace('Gongni2', 'Other'),
    'docProps/custom.xml',
  )
  expect(readReviewedFile(truncated, PLAN, TextDecoder)).toBeNull()
})

test('a delegate cannot import, and nobody can into a frozen plan', () => {
  const plan = new ReviewedPlan()
  for (const { body } of plan.import(bytes)) {
    expect(decide(plan.state, { author: CLERK, role: 'delegate', at: 0, body })).toBe('not-allowed')
    expect(decide({ ...plan.state, stage: 'ballot' }, { author: CLERK, role: 'chair', at: 0, body })).toBe(
      'plan-frozen',
    )
  }
})

test('a malformed copy of the stamp is skipped', () => {
  const broken = editPart(bytes, (xml) => xml.slice(0, -20), 'docProps/custom.xml')
  expect(new ReviewedPlan().import(broken)).toHaveLength(11)
})
