import { expect, test, vi } from 'vitest'
import * as Y from 'yjs'
import { changesSince, isChanged } from '../../../client/features/changes/changesSince.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { deleteBlock, edited, planDoc, replace, toMonth } from '../merge/plan.ts'

vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => 'zh-Hans' }))

test('lists changed goals and items as data', () => {
  const base = planDoc()
  const visit = { ...blocksOfDoc(base), vector: Y.encodeStateVector(base) }
  expect(changesSince(visit, base).filter(isChanged)).toEqual([])
  const first = edited(base, 2, replace('20家', '25家'), deleteBlock('加强队伍'))
  const second = edited(first, 3, toMonth('走访困难', 4), replace('陈静', '赵敏'))
  const changes = changesSince(visit, second)
    .filter(isChanged)
    .map(({ change, fields }) => ({
      text: change.kind === 'removed' ? change.before.text : change.after.text,
      data: fields.map(({ before, after }) => `${before}→${after}`),
    }))
  expect(changes).toContainEqual({ text: '加强队伍建设。', data: [] })
  expect(changes).toContainEqual({
    text: '新建工会组织25家，发展会员300人。',
    data: ['20家→25家'],
  })
  expect(changes).toContainEqual({ text: '走访困难职工。', data: ['3月→4月'] })
  expect(changes.map(({ text }) => text)).toContain('赵敏')
  expect(changes.filter(({ text }) => text.includes('健步走'))).toEqual([])
})

test('moving a month’s first item does not list the next one, which takes over the heading', () => {
  const base = planDoc()
  const visit = { ...blocksOfDoc(base), vector: Y.encodeStateVector(base) }
  const changes = changesSince(visit, edited(base, 2, toMonth('女职工讲座', 4))).filter(isChanged)
  expect(changes.map(({ change }) => 'after' in change && change.after.text)).toEqual([
    '举办女职工讲座，经费3000元。',
  ])
})
