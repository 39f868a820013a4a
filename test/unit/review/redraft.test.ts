import { expect, test } from 'vitest'
import { redraftItems } from '#shared/documents/review/revision.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { importDoc } from '../../harness/exporting.ts'
import { ReviewedPlan } from '../../harness/wordReview.ts'

const text = (middle: string): string =>
  `工会工作总结\n一、思想引领\n坚持每月学习。\n二、文体活动\n${middle}\n三、存在不足\n走访不够。\n`

test('a section drafted again arrives as suggestions, once, and leaves the others alone', () => {
  const plan = new ReviewedPlan(importDoc(text('举办了运动会，反响良好。')), false)
  const revised = text('举办了运动会，80人参加。\n秋季组织了登山。')
  const ids = blocksOfDoc(plan.doc).blocks.map(({ id }) => id)
  const redraft = () =>
    redraftItems(plan.doc, plan.state, ids.slice(3, 5), blocksOfDoc(importDoc(revised)).blocks.slice(3, 6))
  for (const event of redraft().flatMap(({ events }) => events)) plan.post(event)
  expect(redraft().map(({ kind }) => kind)).toEqual(['known', 'known'])
  expect(plan.acceptAll()).toEqual(['applied', 'applied'])
  expect(plan.text).toBe(revised)
})
