import { expect, test } from 'vitest'
import { draftNextYear } from '#shared/plugins/year/nextYear/draft.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { storedNodes } from '#shared/text/storedNodes.ts'
import { readText } from '#shared/writing/write.ts'
import { answerLine, answerSum, kindsOf, retype, roleOf } from '../../../../harness/answers.ts'
import { testId } from '../../../../harness/ids.ts'
import { HeadlessEditor } from '../../../../harness/merge/headlessEditor.ts'

test('R19 answers to reworded lines hold in next year’s draft', () => {
  const page = new HeadlessEditor(
    '2027年工会工作计划\n一、其他\n场地费：210元\n把阅览室收拾出来。\n9月开第三届棋友会。',
  )
  answerSum(page, 210, 'cost')
  answerLine(page, '阅览室', 'monthlyItem')
  answerLine(page, '棋友会', 'plain')
  retype(page, '场地费：210', '2027年租场：235')
  retype(page, '把阅览室收拾出来。', '布置母婴室')
  const source = { front: blocksOfDoc(page.doc).front, nodes: storedNodes(page.doc), progress: null }
  const next = readText(draftNextYear(source, 1, testId))
  expect(next.plan.title).toBe('2028年工会工作计划')
  expect([roleOf(next, 235), kindsOf(next, '母婴室'), kindsOf(next, '棋友会')]).toEqual([
    'cost',
    ['monthlyItem'],
    [],
  ])
})
