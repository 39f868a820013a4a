/** What is entered in a cell holds, even if it reads as the value that was there. */
import { expect, test } from 'vitest'
import { frozenPlanOf, freeze } from '#shared/record/adoption/freeze.ts'
import { fingerprintOf } from '#shared/record/adoption/frozen.ts'
import { canonical } from '#shared/record/journal.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { runsText, walk } from '#shared/reading/render/walk.ts'
import { FRONT } from '#shared/text/roots.ts'
import type { ChangedWords } from '#shared/writing/fields/rewrite.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { importDoc } from '../../harness/exporting.ts'
import { linesIn, planOf, rowsIn, written } from '../../harness/operations.ts'
import { versionOf } from '../../harness/progress.ts'

const withGoal = (line: string): ReadText =>
  planOf(/\p{Script=Han}/u.test(line) ? `## 一、工作目标\n1、${line}` : `## Goals\n1. ${line}`)

function enter(text: ReadText, changes: ChangedWords): ReadText {
  const [entry] = rowsIn(text)
  if (entry === undefined) throw new Error('the plan has no row')
  return written(text, { type: 'set', entry, changes })
}

function annexCells({ front, blocks }: ReadText): string[] {
  const { document } = versionOf({ front: { ...front, fields: 'annex' }, blocks }).frozen
  const table = document.blocks.filter(({ type }) => type === 'table')
  return [...walk(table)].flatMap((block) => ('runs' in block ? runsText(block.runs) : []))
}

test.each([
  ['Keep open cases to up to 20.', 'under 20', '<=', true],
  ['Keep open cases under 20.', 'up to 20', '<=', undefined],
  ['Keep absence under 5%.', 'below 5%', '<=', true],
  ['Clear the backlog (Target: up to 20)', 'no more than 20', '<=', undefined],
  ['Recruit at least 20 members.', 'more than 20 members', '>=', true],
  ['Recruit at least 20 members.', '20+ members', '>=', undefined],
  ['投诉不超过20件。', '少于20件', '<=', true],
  ['改善服务（目标：不超过20件）', '少于20件', '<=', true],
  ['发展会员不少于20人。', '超过20人', '>=', true],
  ['发展会员超过20人。', '20人以上', '>=', undefined],
  ['发展会员至少20人。', '至少20人', '>=', undefined],
  ['新建书屋20个。', '二十个', '=', undefined],
])('in %s the table and the annex show the target %s', (line, target, comparator, strict) => {
  const text = enter(withGoal(line), { target })
  const [goal] = text.plan.goals
  expect([rowsIn(text)[0]?.cells.target, goal?.comparator, goal?.strict]).toEqual([
    target,
    comparator,
    strict,
  ])
  expect(annexCells(text)).toContainEqual(expect.stringContaining(target))
})

test('an entered target keeps its words when another cell changes', () => {
  const text = enter(enter(withGoal('发展会员20人。'), { target: '至少20人' }), { owners: '王芳' })
  expect(rowsIn(text)[0]?.cells).toMatchObject({ target: '至少20人', owners: '王芳' })
})

test('a figure whose bound stands apart is never shown without it', () => {
  expect(rowsIn(enter(withGoal('至少举办讲座3场。'), { target: '3场' }))[0]?.cells.target).toBe('不少于3场')
})

test.each([
  ['Keep open cases under 20.', 'under 20', true],
  ['Reach over 90% attendance.', 'over 90%', true],
  ['Cut waiting (Target: <20)', '<20', true],
  ['Cut waiting (Target: <=20)', 'up to 20', undefined],
  ['Cut waiting (Target: 20 or under)', 'up to 20', undefined],
  ['Recruit no fewer than 20 members.', 'at least 20 members', undefined],
  ['Keep open cases under 20 (Target: up to 20)', 'up to 20', undefined],
  ['事故率低于2%。', '低于2%', true],
  ['入会率不低于90%。', '不少于90%', undefined],
  ['投诉不得超过20件。', '不超过20件', undefined],
  ['发展会员超过20人以上。', '不少于20人', undefined],
])('%s as it was typed has the target %s', (line, target, strict) => {
  const text = withGoal(line)
  expect([rowsIn(text)[0]?.cells.target, text.plan.goals[0]?.strict]).toEqual([target, strict])
})

test.each([
  ['Agree the rota at the July meeting.', 'July', 'Agree the rota at the July meeting.'],
  ['Agree the rota at the July meeting.', 'August', 'Agree the rota at the August meeting.'],
  ['Agree the rota by the July.', 'July', 'Agree the rota by July.'],
  ['Agree the rota (When: the July)', 'July', 'Agree the rota (When: July)'],
])('in %s the table and the annex show the time %s', (line, due, expected) => {
  const text = enter(planOf(`## Actions\n1. ${line}`), { due })
  expect([rowsIn(text)[0]?.cells.time, linesIn(text).at(-1)]).toEqual([due, `1. ${expected}`])
  expect(annexCells(text)).toContain(due)
})

test('[O5] a text keeps the fingerprint that it had before a bound could exclude its figure', () => {
  const doc = importDoc('Work plan 2027\nGoals\n1. Keep open cases under 20.')
  doc.getMap(FRONT).set('fields', 'annex')
  const earlier = canonical(
    frozenPlanOf(doc, (...text) => {
      const plan = readPlan(...text)
      return { ...plan, goals: plan.goals.map(({ strict: _strict, ...goal }) => goal) }
    }),
  )
  expect(earlier).toContain('up to 20')
  expect(freeze(doc).canonical).not.toContain('up to 20')
  expect(freeze(doc, fingerprintOf(earlier)).canonical).toBe(earlier)
})
