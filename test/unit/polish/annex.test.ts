import { describe, expect, test } from 'vitest'
import { annexDoc } from '../../fixtures/review/annexPlan.ts'
import { storedText } from '../../harness/annexFile.ts'
import { PolishedPlan } from '../../harness/polish.ts'

const TEXT = storedText(annexDoc())
const polished = (text: string): string =>
  text.replace('组织春游', '精心组织春游').replace('开展工作', '认真开展工作')

test('the text goes out with its fields and without the annex', () => {
  const { lines } = new PolishedPlan(annexDoc())
  expect(lines).toContain('召开例会（负责人：王芳）')
  expect(lines).not.toContain('任务分解表')
})

describe.each<[string, (plan: PolishedPlan) => string]>([
  ['with its fields', ({ lines }) => lines],
  [
    'without some of its fields',
    ({ lines }) => lines.replace(/（本项[^）]*）|（时间[^）]*）|；负责人：陈静；经费：[^）]*/gu, ''),
  ],
  ['from the paper, with its annex', ({ text }) => text],
])('a text that comes back %s changes only its words', (_, copy) => {
  test('as a new version', () => {
    const plan = new PolishedPlan(annexDoc())
    plan.pasteWhole(polished(copy(plan)))
    expect(storedText(plan.doc)).toBe(polished(TEXT))
    expect(plan.warnings).toEqual([])
  })

  test('as suggestions', () => {
    const plan = new PolishedPlan(annexDoc())
    plan.paste(polished(copy(plan)))
    expect(plan.threads).toHaveLength(2)
    plan.acceptAll()
    expect(storedText(plan.doc)).toBe(polished(TEXT))
  })
})

test('a pasted annex is listed as ignored', () => {
  const plan = new PolishedPlan(annexDoc())
  expect(plan.read(plan.text)?.ignored).toEqual(
    expect.arrayContaining(['附件：任务分解表', expect.stringContaining('陈静')]),
  )
})

test('a field that comes back with another value is a change, which is flagged', () => {
  const plan = new PolishedPlan(annexDoc())
  plan.pasteWhole(plan.lines.replace('6000', '9000'))
  expect(storedText(plan.doc)).toBe(TEXT.replace('6000', '9000'))
  expect(plan.warnings).toEqual(['6000元→9000元'])
})
