import { describe, expect, it } from 'vitest'
import { BlockId } from '#shared/plan/ids.ts'
import { renumber, removeTwin } from '../../../client/features/check/quickFixes.ts'
import { canMakeBlock } from '#shared/plan/block.ts'
import { makeBlock } from '../../../client/editor/commands/makeBlock.ts'
import { attributesOf, editorOf, editorOfNodes, schema, textsOf } from './editorOf.ts'

const a = BlockId.parse('a')
const b = BlockId.parse('b')

const isConvertible = (kind: 'paragraph' | 'heading' | 'goal' | 'cell', level?: 1 | 3): boolean =>
  canMakeBlock(level === undefined ? { id: a, kind, text: '' } : { id: a, kind, text: '', level })

const item = (text: string, id: string) =>
  schema.node('listItem', { id }, [schema.node('paragraph', null, [schema.text(text)])])

/** Converts a paragraph to an item and returns its number and text. */
const convertToItem = (text: string): unknown[] => {
  const editor = editorOf(['paragraph', text, { id: 'a' }])
  makeBlock(editor, a, 'monthlyItem')
  const { textContent, attrs } = editor.state.doc.child(0)
  return [attrs['number'], textContent]
}

describe('converting a block to a goal or an item', () => {
  it('keeps its id, text and leading whitespace', () => {
    const editor = editorOf(
      ['paragraph', '新建小组6个。', { id: 'a', lead: '\n　　' }],
      ['paragraph', '别的'],
    )
    expect(makeBlock(editor, a, 'goal')).toBe(true)
    expect(editor.state.doc.firstChild?.type.name).toBe('goal')
    expect(attributesOf(editor, '新建小组6个。')).toMatchObject({ id: 'a', lead: '\n　　', number: '' })
    expect(editor.state.doc.lastChild?.type.name).toBe('paragraph')
  })
  it('keeps the number of a level-3 heading', () => {
    const editor = editorOf(['heading', '慰问12人次', { id: 'a', level: 3, number: '3、' }])
    makeBlock(editor, a, 'monthlyItem')
    expect(attributesOf(editor, '慰问12人次')).toMatchObject({ number: '3、', months: '' })
  })
  it('[R11] takes a leading list number as its number, but not a leading month', () => {
    expect(convertToItem('2. 五月走访退休教师')).toEqual(['2. ', '五月走访退休教师'])
    expect(convertToItem('a. 每月学习一次')).toEqual(['a. ', '每月学习一次'])
    expect(convertToItem('3、4月走访退休教师')).toEqual(['', '3、4月走访退休教师'])
  })
  it('lifts a list item out of its list, splitting the list', () => {
    const list = [item('甲', 'x'), item('新建小组6个', 'a'), item('乙', 'y')]
    const editor = editorOfNodes([schema.node('bulletList', null, list)])
    expect(makeBlock(editor, a, 'goal')).toBe(true)
    expect(editor.state.doc.children.map(({ type, textContent }) => [type.name, textContent])).toEqual([
      ['bulletList', '甲'],
      ['goal', '新建小组6个'],
      ['bulletList', '乙'],
    ])
    expect(attributesOf(editor, '新建小组6个')).toMatchObject({ id: 'a' })
  })
  it('does nothing if the block was already converted', () => {
    const editor = editorOf(['goal', '新建小组6个', { id: 'a' }])
    expect(makeBlock(editor, a, 'monthlyItem')).toBe(false)
    expect(editor.state.doc.firstChild?.type.name).toBe('goal')
  })
  it('is offered only for paragraphs and low-level headings', () => {
    expect([
      isConvertible('paragraph'),
      isConvertible('heading', 3),
      isConvertible('heading', 1),
      isConvertible('goal'),
      isConvertible('cell'),
    ]).toEqual([true, true, false, false, false])
  })
})

describe('quick fixes for check findings', () => {
  it('[T2] renumbers only the given blocks', () => {
    const editor = editorOf(
      ['heading', '甲', { id: 'a', number: '三、' }],
      ['heading', '乙', { id: 'b', number: '五、' }],
    )
    renumber(editor, [{ kind: 'number-differs', block: b, quote: '', drawn: '二、' }])
    expect([attributesOf(editor, '甲')?.['number'], attributesOf(editor, '乙')?.['number']]).toEqual([
      '三、',
      null,
    ])
  })
  it('[T4] removes the later of two blocks with one id, and is idempotent', () => {
    const editor = editorOf(
      ['monthlyItem', '前', { id: 'a' }],
      ['paragraph', '中', { id: 'b' }],
      ['monthlyItem', '后', { id: 'a' }],
    )
    removeTwin(editor, a)
    removeTwin(editor, a)
    expect(textsOf(editor)).toEqual(['前', '中'])
  })
})
