import { describe, expect, test } from 'vitest'
import type * as Y from 'yjs'
import {
  applySuggestion,
  type SuggestionObstacle,
  type StoredSuggestion,
} from '#shared/writing/merge/accept.ts'
import { basedOn } from '#shared/text/merge/applying/wording.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { fork, threeWay } from '../../harness/merge/replicas.ts'
import { anchorAt, asReleased, docWith, move, placeOf, split, textAt } from './text.ts'

const TEXT = '三月举办书画展，经费3000元，评选优秀书画作品。'
const textsOf = (doc: Y.Doc): string[] => passagesOfDoc(doc).passages.map(({ text }) => text)

function join(doc: Y.Doc): void {
  textAt(doc, 0).insert(textAt(doc, 0).length, textAt(doc, 1).toJSON())
  doc.getXmlFragment('body').delete(1)
}

const accept = (
  doc: Y.Doc,
  place: Omit<StoredSuggestion, 'suggestion'>,
  suggestion: string,
  confirmed?: SuggestionObstacle,
) => applySuggestion(doc, { ...place, suggestion }, confirmed)

describe.each([
  ['a wording with its base', true],
  ['a wording of an earlier release or a program', false],
])('%s', (_, hasBase) => {
  const anchorFor = (doc: Y.Doc, words: string) =>
    hasBase ? basedOn(doc, anchorAt(doc, words)) : { anchor: asReleased(anchorAt(doc, words)) }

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
    const anchor = anchorFor(base, quote)
    const expected = [TEXT.replace(quote, wording), '走访职工。'].filter(Boolean)
    const [ours, theirs] = [fork(2, base), fork(3, base)]
    for (const doc of [ours, theirs]) expect(accept(doc, anchor, wording).outcome).toBe('applied')
    // Without a base, nothing tells an accepted deletion of a paragraph from any other.
    const isGone = !hasBase && expected.length === 1
    expect(accept(ours, anchor, wording).outcome).toBe(isGone ? 'missing' : 'unchanged')
    expect(textsOf(ours)).toEqual(expected)
    const { doc, conflicts } = threeWay(base, ours, theirs)
    expect([textsOf(doc), conflicts]).toEqual([expected, []])
  })

  test('text that changed since the suggestion is replaced only when confirmed', () => {
    const doc = docWith(TEXT)
    const anchor = anchorFor(doc, '3000元')
    accept(doc, anchor, '4000元')
    const obstacle: SuggestionObstacle = {
      outcome: 'changed',
      before: TEXT.replace('3', '4'),
      after: TEXT.replace('3', '5'),
      place: [],
    }
    expect(accept(doc, anchor, '5000元')).toEqual(obstacle)
    expect(accept(doc, anchor, '5000元', { ...obstacle, before: TEXT })).toEqual(obstacle)
    expect(textsOf(doc)).toEqual([TEXT.replace('3', '4')])
    accept(doc, anchor, '5000元', obstacle)
    expect(textsOf(doc)).toEqual([TEXT.replace('3', '5')])
  })

  test('follows a moved block and keeps formatting', () => {
    const doc = docWith('经费3000元', '走访职工。')
    const anchor = anchorFor(doc, '经费3000元')
    move(doc, 0, 1)
    textAt(doc, 1).format(2, 4, { bold: {} })
    accept(doc, anchor, '总经费5000元')
    expect(textAt(doc, 1).toJSON()).toBe('总经费<bold>5000</bold>元')
  })

  test.each([
    [
      'split',
      (doc: Y.Doc) => split(doc, 1, 8, 'tail'),
      ['走访职工。', '三月举办书画展，', '经费5000元，评选优秀书画作品。'],
    ],
    ['joined', join, [`走访职工。${TEXT.replace('3', '5')}`]],
  ])('follows its words when their paragraph is %s', (name, edit, expected) => {
    const doc = docWith('走访职工。', TEXT)
    const anchor = anchorFor(doc, '3000元')
    edit(doc)
    const result = accept(doc, anchor, '5000元')
    expect(result.outcome, name).toBe(hasBase ? 'applied' : 'uncertain')
    if (result.outcome === 'uncertain') accept(doc, anchor, '5000元', result)
    expect(textsOf(doc)).toEqual(expected)
  })

  test('never lands on a look-alike of a deleted paragraph by itself', () => {
    const line = '开展教职工生日慰问活动'
    const doc = docWith('三月', line, '植树', '关爱', `${line}，全年4次。`)
    const anchor = anchorFor(doc, line)
    doc.getXmlFragment('body').delete(1)
    const before = textsOf(doc)
    expect(accept(doc, anchor, line.replace('生日', '退休'))).toEqual(
      hasBase
        ? { outcome: 'missing' }
        : {
            outcome: 'uncertain',
            before: before[3],
            after: before[3]?.replace('生日', '退休'),
            place: ['关爱'],
          },
    )
    expect(textsOf(doc)).toEqual(before)
    expect(placeOf(doc, anchor.anchor).kind).toBe(hasBase ? 'orphan' : 'range')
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
      const anchor = anchorFor(doc, quote)
      for (const wording of wordings) expect(accept(doc, anchor, wording).outcome).not.toBe('changed')
      expect(textsOf(doc)[0]).toBe(expected)
    }
  })

  test('suggestions that change the two halves of a quantity need confirming', () => {
    const doc = docWith('例会每月开2次。')
    const anchor = anchorFor(doc, '每月开2次')
    accept(doc, anchor, '每周开2次')
    expect(accept(doc, anchor, '每月开8次').outcome).toBe('changed')
  })

  test.each([
    ['经费3000元', '三月举办书画展，评选优秀书画作品。'],
    ['评选优秀书画作品', '三月举办书画展，经费3000元。'],
    ['三月举办书画展', '经费3000元，评选优秀书画作品。'],
  ])('deleting %s leaves no stray punctuation', (quote, expected) => {
    const doc = docWith(TEXT)
    accept(doc, anchorFor(doc, quote), '')
    expect(textsOf(doc)).toEqual([expected])
  })

  test('a paragraph that a suggestion emptied is removed, and the list is renumbered', () => {
    const doc = docWith('1、修订章程。', '2、更换门牌。', '3、清点器材。')
    const anchor = anchorFor(doc, '更换门牌')
    accept(doc, anchor, '')
    expect(textsOf(doc)).toEqual(['1、修订章程。', '2、清点器材。'])
  })
})
