import { describe, expect, it, vi } from 'vitest'
import type { Block } from '#shared/plan/blocks/block.ts'
import { check } from '#shared/plan/check/check.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { frontOfValues } from '#shared/text/fromDoc.ts'
import { makeFirstLineTitle } from '../../../client/editor/commands/title.ts'
import { renumberFindings } from '../../../client/features/check/quickFixes.ts'
import { attributesOf, editorOf, type Line } from './editorOf.ts'

// The UI language is read from localStorage.
vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => 'zh-Hans' }))

describe('a plan without a title', () => {
  it('[T12] turns its first non-empty line into the title', () => {
    const editor = editorOf(['paragraph', ''], ['paragraph', '工作计划', { id: 'a' }], ['heading', '目标'])
    makeFirstLineTitle(editor)
    expect(attributesOf(editor, '工作计划')).toMatchObject({ id: 'a', level: 0, number: '' })
  })
  it('[T12] is unchanged if it starts with a heading or has since got a title', () => {
    const editor = editorOf(['heading', '目标', { number: '一、' }], ['paragraph', '文'])
    makeFirstLineTitle(editor)
    expect(attributesOf(editor, '目标')).toMatchObject({ level: 1, number: '一、' })
    const titled = editorOf(['paragraph', '文'], ['heading', '题', { level: 0 }])
    makeFirstLineTitle(titled)
    expect(titled.state.doc.firstChild?.type.name).toBe('paragraph')
  })
})

const front = frontOfValues({})
const blocksIn = (editor: ReturnType<typeof editorOf>): Block[] =>
  editor.state.doc.children.map(
    ({ type, attrs, textContent: text }) => ({ ...attrs, kind: type.name, text }) as Block,
  )
const findingsIn = (editor: ReturnType<typeof editorOf>) =>
  check(readPlan(front, blocksIn(editor)), front, blocksIn(editor)).filter(
    ({ kind }) => kind === 'number-differs',
  )
/** A number alone is a paragraph's. After a g it is a goal's, and a g alone is an automatic goal. */
const lineOf = (marker: string, index: number): Line =>
  marker.startsWith('g')
    ? ['goal', '慰问18人次', { id: `line${index}`, number: marker.slice(1) || null }]
    : ['paragraph', `${marker}争创先进`, { id: `line${index}` }]

describe('统一编号', () => {
  it.each([
    ['g1、 g2、 g3、 4、 g 4、 g5、', '1、 2、 3、 4、 5、 6、 7、'],
    ['（1） g（3） （3） g（3）', '（1） （2） （3） （4）'],
    ['g（一） g（三）', '（一） （二）'],
  ])('numbers the list %s with one press', (list, numbers) => {
    const editor = editorOf(...list.split(' ').map(lineOf))
    renumberFindings(editor, findingsIn(editor))
    expect(
      blocksIn(editor)
        .map(({ number, text }) => number ?? text.replace('争创先进', ''))
        .join(' '),
    ).toBe(numbers)
    expect(findingsIn(editor)).toEqual([])
  })

  it.each(['1、 g 2、 g', '1、 2、 g 1、', '1、 g（1） g（2） 2、 g（1）'])('finds nothing in %s', (list) => {
    expect(findingsIn(editorOf(...list.split(' ').map(lineOf)))).toEqual([])
  })
})
