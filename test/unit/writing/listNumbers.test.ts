/** Operations keep a list consecutive, wherever its numbers are stored. */
import { describe, expect, test } from 'vitest'
import { type Block, DEFAULT_NUMBERING } from '#shared/plan/blocks/block.ts'
import { listMarker } from '#shared/plan/numbering/paragraphNumbers.ts'
import type { Operation } from '#shared/writing/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText } from '#shared/writing/write.ts'
import { testId } from '../../harness/ids.ts'
import { entryWith, linesIn, planOf, written } from '../../harness/operations.ts'

/** A line with a figure is a goal, whose number is stored if it has one. Any other is a paragraph. */
function goals(...lines: string[]): ReadText {
  const { front, blocks } = planOf('## 一、工作目标')
  const own = lines.map((line): Block => {
    const marker = listMarker(line)
    const text = line.slice(marker.length)
    return /\d/u.test(text)
      ? { id: testId(), kind: 'goal', number: marker || null, text }
      : { id: testId(), kind: 'paragraph', text: line }
  })
  return readText({ front: { ...front, numbering: DEFAULT_NUMBERING }, blocks: [...blocks, ...own] })
}

const add = (): Operation => ({ type: 'add', id: testId(), kind: 'goal', changes: { what: '慰问9人' } })
const remove = (text: ReadText, words: string): Operation => ({
  type: 'delete',
  entry: entryWith(text, words),
})
const after = (text: ReadText, operation: Operation): string =>
  linesIn(written(text, operation)).slice(1).join(' ')

describe('[T2] a list of goals with a paragraph in it', () => {
  const text = goals('（1）发展会员30人', '（2）争创先进', '（3）培训4场', '（4）建好书屋')

  test('counts on after a new goal', () => {
    expect(after(text, add())).toBe('（1）发展会员30人 （2）争创先进 （3）培训4场 （4）慰问9人 （5）建好书屋')
  })

  test('closes up after a deleted goal', () => {
    expect(after(text, remove(text, '会员'))).toBe('（1）争创先进 （2）培训4场 （3）建好书屋')
  })

  test('is consecutive after a move across the paragraph', () => {
    const [entry, other] = [entryWith(text, '培训'), entryWith(text, '会员')]
    expect(after(text, { type: 'reorder', entry, place: 'before', other })).toBe(
      '（1）培训4场 （2）发展会员30人 （3）争创先进 （4）建好书屋',
    )
  })
})

test('[T2] an automatic goal that is left alone above a numbered paragraph keeps a number', () => {
  const text = goals('发展会员30人', '培训4场', '3. 争创先进')
  expect(after(text, remove(text, '会员'))).toBe('1. 培训4场 2. 争创先进')
})

test('[T2] an automatic goal that is left alone below a numbered subheading has no number', () => {
  const text = goals('1、组织建设', '发展会员30人', '培训4场', '2、民主管理')
  expect(after(text, remove(text, '会员'))).toBe('1、组织建设 培训4场 2、民主管理')
})

test('[T2] a skipped number stays when a goal above it is deleted', () => {
  const text = goals('1、发展会员30人', '2、培训4场', '7、体检50人')
  expect(after(text, remove(text, '会员'))).toBe('1、培训4场 7、体检50人')
})

test('[T2] a new goal has the dash of its list', () => {
  expect(after(goals('- 发展会员30人', '- 培训4场'), add())).toBe('- 发展会员30人 - 培训4场 - 慰问9人')
})
