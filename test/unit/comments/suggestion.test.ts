import { expect, test } from 'vitest'
import type * as Y from 'yjs'
import { removeIfEmpty } from '#shared/text/merge/applyPatch.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { applySuggestion } from '#shared/text/suggestion.ts'
import { fork, threeWay } from '../../harness/merge/replicas.ts'
import { anchorAt, docWith, move, split, textAt } from './text.ts'

const TEXT = '三月举办书画展，经费3000元，评选优秀书画作品。'
const textsOf = (doc: Y.Doc): string[] => passagesOfDoc(doc).passages.map(({ text }) => text)

test.each([
  ['3000元', '5000元'],
  ['3000', '30000'],
  ['书画展', '书画展和摄影展'],
  ['三月', '今年三月'],
  ['作品。', '作品。另设纪念奖。'],
  ['书画', ''],
  ['书画', '摄影'],
  ['举办书画展', '办展'],
  [TEXT, `${TEXT}${TEXT}`],
  [TEXT, ''],
])('%s → %s applies once, whether two members accept in turn or offline', (quote, wording) => {
  const base = docWith(TEXT, '走访职工。')
  const anchor = anchorAt(base, quote)
  const expected = [TEXT.replace(quote, wording), '走访职工。']
  const [ours, theirs] = [fork(2, base), fork(3, base)]
  for (const doc of [ours, theirs]) expect(applySuggestion(doc, anchor, wording).outcome).toBe('applied')
  expect(applySuggestion(ours, anchor, wording).outcome).toBe('unchanged')
  expect(textsOf(ours)).toEqual(expected)
  const { doc, conflicts } = threeWay(base, ours, theirs)
  expect([textsOf(doc), conflicts]).toEqual([expected, []])
})

test('text that changed since the suggestion is replaced only when confirmed', () => {
  const doc = docWith(TEXT)
  const anchor = anchorAt(doc, '3000元')
  applySuggestion(doc, anchor, '4000元')
  expect(applySuggestion(doc, anchor, '5000元')).toEqual({ outcome: 'changed', current: '4000元' })
  expect(textsOf(doc)).toEqual([TEXT.replace('3', '4')])
  applySuggestion(doc, anchor, '5000元', '4000元')
  expect(textsOf(doc)).toEqual([TEXT.replace('3', '5')])
})

test('follows a moved block and keeps formatting', () => {
  const doc = docWith('经费3000元', '走访职工。')
  const anchor = anchorAt(doc, '经费3000元')
  move(doc, 0, 1)
  textAt(doc, 1).format(2, 4, { bold: {} })
  applySuggestion(doc, anchor, '总经费5000元')
  expect(textAt(doc, 1).toJSON()).toBe('总经费<bold>5000</bold>元')
})

test('writes nothing if the quoted text was split across blocks', () => {
  const doc = docWith(TEXT)
  const anchor = anchorAt(doc, '举办书画展')
  split(doc, 0, 4, 'tail')
  expect(applySuggestion(doc, anchor, '办展').outcome).toBe('missing')
  expect(textsOf(doc).join('')).toBe(TEXT)
})

test.each([
  [
    '办讲座4场，培训骨干60人。',
    '办讲座6场，培训骨干60人。',
    '办讲座4场，培训骨干80人。',
    '办讲座6场，培训骨干80人。',
  ],
  ['由王强负责，6月完成。', '由李敏负责，6月完成。', '由王强负责，9月完成。', '由李敏负责，9月完成。'],
  ['走访职工，发放物资。', '走访困难职工，发放物资。', '走访职工。', '走访困难职工。'],
  ['经费3000元，共两期。', '经费5000元，共两期。', '经费5000元，共三期。', '经费5000元，共三期。'],
])('two suggestions on %s both take effect', (quote, one, other, expected) => {
  for (const wordings of [
    [one, other],
    [other, one],
  ]) {
    const doc = docWith(quote, '走访')
    const anchor = anchorAt(doc, quote)
    for (const wording of wordings) expect(applySuggestion(doc, anchor, wording).outcome).not.toBe('changed')
    expect(textsOf(doc)[0]).toBe(expected)
  }
})

test('suggestions that change the two halves of a quantity need confirming', () => {
  const doc = docWith('例会每月开2次。')
  const anchor = anchorAt(doc, '每月开2次')
  applySuggestion(doc, anchor, '每周开2次')
  expect(applySuggestion(doc, anchor, '每月开8次').outcome).toBe('changed')
})

test.each([
  ['经费3000元', '三月举办书画展，评选优秀书画作品。'],
  ['评选优秀书画作品', '三月举办书画展，经费3000元。'],
  ['三月举办书画展', '经费3000元，评选优秀书画作品。'],
])('deleting %s leaves no stray punctuation', (quote, expected) => {
  const doc = docWith(TEXT)
  applySuggestion(doc, anchorAt(doc, quote), '')
  expect(textsOf(doc)).toEqual([expected])
})

test('a paragraph that a suggestion emptied is removed, and the list is renumbered', () => {
  const doc = docWith('1、修订章程。', '2、更换门牌。', '3、清点器材。')
  const anchor = anchorAt(doc, '更换门牌')
  applySuggestion(doc, anchor, '')
  removeIfEmpty(doc, String(anchor.block))
  expect(textsOf(doc)).toEqual(['1、修订章程。', '2、清点器材。'])
})
