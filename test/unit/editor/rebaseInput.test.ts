import { TextSelection } from '@tiptap/pm/state'
import { expect, test } from 'vitest'
import { rebaseInput } from '../../../client/editor/yjs/rebaseInput.ts'
import { editorOf, type Line } from './editorOf.ts'

/** Paragraphs separated by spaces; the first letter of each is its id. */
const stateOf = (text: string) =>
  editorOf(...text.split(' ').map((line): Line => ['paragraph', line.slice(1), { id: line.charAt(0) }])).state

test.each([
  ['typed right before it', 'A前言 B基层的gong力量', '前言 基层的工会|力量'],
  ['typed right after it', 'A前言 B基层gong的力量', '前言 基层工会|的力量'],
  ['typed inside it', 'A前言 B基层go的ng力量', '前言 基层工会|的力量'],
  ['split inside it', 'A前言 B基层go Cng力量', '前言 基层工会| 力量'],
  ['deleted it', 'A前言 B基层力量', '前言 基层工会|力量'],
  ['moved and edited its block', 'B依靠基层gong力量。 A前言', '依靠基层工会|力量。 前言'],
  ['copied its block', 'C基层gong力量 A前言 B基层gong力量', '基层gong力量 前言 基层工会|力量'],
  ['deleted its block', 'A前言', '前言工会|'],
])('[T6] a composition is committed in place after a colleague %s', (_name, theirs, expected) => {
  const base = stateOf('A前言 B基层gong力量')
  const typed = base.tr.insertText('工会', 7, 11)
  typed.setSelection(TextSelection.create(typed.doc, 9))
  const { doc } = rebaseInput(base.doc, base.apply(typed), stateOf(theirs)).insertText('|')
  expect(doc.textBetween(0, doc.content.size, ' ')).toBe(expected)
})
