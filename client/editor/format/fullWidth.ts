import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type { Transaction } from '@tiptap/pm/state'
import { ySyncPluginKey } from '@tiptap/y-tiptap'
import { frontOf } from '#shared/text/fromDoc.ts'
import { fullWidthEdits, fullWidthLabel, type TextEdit } from '#shared/text/punctuation.ts'
import { FRONT } from '#shared/text/schema.ts'
import { forEachTextBlock, inlineText, KEEPS_IDS, replaceText } from '../commands/replaceText.ts'
import { typedPlanOf } from '../readings/typedPlan.ts'
import { undoManagerOf } from '../yjs/binding.ts'
import { asOneUndo } from '../yjs/undo.ts'

/** Converts the style of automatic numbers, (一) to （一）. Returns how many levels changed. */
function convertNumbering(editor: Editor, convert: (label: string) => string): number {
  const undoManager = undoManagerOf(editor.state)
  if (undoManager === undefined) return 0
  const { doc } = undoManager
  const { numbering } = frontOf(doc)
  const count = numbering.filter((sample) => sample !== convert(sample)).length
  if (count === 0) return 0
  const front = doc.getMap(FRONT)
  undoManager.addToScope(front)
  doc.transact(() => front.set('numbering', JSON.stringify(numbering.map(convert))), ySyncPluginKey)
  return count
}

function convertLabels(
  tr: Transaction,
  block: Node,
  start: number,
  convert: (label: string) => string,
): void {
  for (const name of ['number', 'monthHeading']) {
    const label: unknown = block.attrs[name]
    if (typeof label === 'string' && label !== convert(label))
      tr.setNodeAttribute(start - 1, name, convert(label))
  }
}

/** Converts every number and month heading, automatic ones too. Call it inside `asOneUndo`. */
export function convertAllLabels(editor: Editor, convert: (label: string) => string): void {
  const { doc, tr } = editor.state
  forEachTextBlock(doc, (block, start) => convertLabels(tr, block, start, convert))
  editor.view.dispatch(tr.setMeta(KEEPS_IDS, true))
  convertNumbering(editor, convert)
}

/** Converts the punctuation of the selection, or of the whole plan, as one undo step. Returns the number of changes. */
export function convertToFullWidth(editor: Editor): number {
  const { doc, selection, tr } = editor.state
  const isAll = selection.empty || (selection.from <= 1 && selection.to >= doc.content.size - 1)
  const isSelected = (at: number): boolean =>
    isAll || selection.ranges.some(({ $from, $to }) => $from.pos <= at && at < $to.pos)
  const isChinese = typedPlanOf(editor.state)?.plan.lang !== 'en'
  const edits: TextEdit[] = []
  forEachTextBlock(doc, (block, start) => {
    for (const { from, to, text } of fullWidthEdits(inlineText(block)))
      if (isSelected(start + from)) edits.push({ from: start + from, to: start + to, text })
    if (isChinese && isSelected(start)) convertLabels(tr, block, start, fullWidthLabel)
  })
  let count = edits.length + tr.steps.length
  asOneUndo(editor, () => {
    editor.view.dispatch(tr.setMeta(KEEPS_IDS, true))
    replaceText(editor, edits)
    if (isAll && isChinese) count += convertNumbering(editor, fullWidthLabel)
  })
  return count
}
