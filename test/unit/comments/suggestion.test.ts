import { expect, test } from 'vitest'
import type * as Y from 'yjs'
import { passagesOfDoc } from '../../../shared/text/passages.ts'
import { applySuggestion } from '../../../shared/text/suggestion.ts'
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
