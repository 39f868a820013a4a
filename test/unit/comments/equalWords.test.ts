/**
 * Revisions among equal words. A model wrote them, with what it expects, without sight of the code. Four have `instead`:
 * words that are typed over stay marked as changed, and a cut is forgotten by a reload, so the comment says `gone`.
 */
import type { Slice } from '@tiptap/pm/model'
import { expect, test } from 'vitest'
import { passagesOfEditor, positionOfSpot } from '../../../client/editor/comments/passages.ts'
import { undoManagerOf } from '../../../client/editor/yjs/binding.ts'
import CASES from '../../fixtures/commentRevisions.json' with { type: 'json' }
import { commentOn, placeOn } from '../../harness/commentsOn.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'

type Step = Partial<Record<'after' | 'before' | 'select' | 'key' | 'type' | 'pasteText' | 'do', string>> & {
  nth?: number
}

/** The position of each occurrence of the words. */
function positionsOf({ editor }: HeadlessEditor, words: string): number[] {
  const { passages, starts } = passagesOfEditor(editor.state.doc)
  return passages.flatMap(({ text }, line) =>
    text.split('').flatMap((_, at) => (text.startsWith(words, at) ? [(starts[line] ?? 0) + at] : [])),
  )
}

function select(page: HeadlessEditor, { before, after, select: whole, nth = 1 }: Step): void {
  const words = before ?? after ?? whole ?? ''
  const start = positionsOf(page, words)[nth - 1]
  if (start === undefined) throw new Error(`the text has no ${words} number ${nth}`)
  const end = start + words.length
  page.editor.commands.setTextSelection({ from: after ? end : start, to: before ? start : end })
}

test.each(CASES)('[J7] $name', ({ plan, comment, steps, ...one }) => {
  const wanted = one.instead ?? one.expect
  let page = new HeadlessEditor(plan.join('\n'))
  select(page, { select: comment.words, nth: comment.nth })
  const anchor = commentOn(page)
  let clipboard: Slice | string = ''
  for (const step of steps as Step[]) {
    placeOn(page, anchor)
    undoManagerOf(page.editor.state)?.stopCapturing()
    if (step.key) page.press(step.key)
    else if (step.type) page.type(step.type)
    else if (step.pasteText || step.do === 'paste') page.paste(step.pasteText ?? clipboard)
    else if (step.do === 'cut') clipboard = page.cut()
    else if (step.do === 'reload') page = page.reopened()
    else if (step.do === 'undo' || step.do === 'redo') page.editor.commands[step.do]()
    else select(page, step)
  }
  const shownOn = (open: HeadlessEditor) => {
    const place = placeOn(open, anchor)
    if (place?.kind !== 'range') return 'gone'
    if (place.changed) return 'changed'
    const from = positionOfSpot(passagesOfEditor(open.editor.state.doc), place.from)
    return { nth: positionsOf(open, comment.words).indexOf(from) + 1 }
  }
  expect([shownOn(page), shownOn(page.reopened())], page.lines().join('¶')).toEqual([wanted, wanted])
})
