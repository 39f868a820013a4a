/**
 * Revisions among equal words. A model wrote them, with what it expects, without sight of the code. Four have `instead`:
 * words that are typed over stay marked as changed.
 */
import { Slice } from '@tiptap/pm/model'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { passagesOfEditor, positionOfSpot } from '../../../client/editor/comments/passages.ts'
import { undoManagerOf } from '../../../client/editor/yjs/binding.ts'
import { mergeBacklog } from '../../../client/sync/merge/backlog.ts'
import CASES from '../../fixtures/commentRevisions.json' with { type: 'json' }
import { commentOn, placeOn } from '../../harness/commentsOn.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'

type Step = Partial<
  Record<'after' | 'before' | 'select' | 'key' | 'type' | 'pasteText' | 'do' | 'by', string>
> & {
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

/** The colleague comes back, and his browser merges what she has done since `base`. */
function merge(base: HeadlessEditor, his: HeadlessEditor, hers: HeadlessEditor): void {
  const update = Y.encodeStateAsUpdate(hers.doc)
  const { repair, conflicts } = mergeBacklog(base.doc, his.doc, [update], 9)
  expect(conflicts).toEqual([])
  Y.applyUpdate(
    hers.doc,
    Y.mergeUpdates([Y.encodeStateAsUpdate(his.doc), ...(repair ? [repair] : [])]),
    'remote',
  )
}

test.each(CASES)('[J7] $name', ({ plan, comment, steps, ...one }) => {
  const wanted = one.instead ?? one.expect
  let hers = new HeadlessEditor(plan.join('\n'))
  select(hers, { select: comment.words, nth: comment.nth })
  const anchor = commentOn(hers)
  let [base, his] = [hers, hers]
  // A reloaded page has a schema of its own, which takes no node of another.
  let clipboard: unknown = null
  for (const step of steps as Step[]) {
    for (const open of [hers, his]) placeOn(open, anchor)
    const page = step.by ? his : hers
    undoManagerOf(page.editor.state)?.stopCapturing()
    if (step.key) page.press(step.key)
    else if (step.type) page.type(step.type)
    else if (step.pasteText || step.do === 'paste')
      page.paste(step.pasteText ?? Slice.fromJSON(page.editor.schema, clipboard))
    else if (step.do === 'cut') clipboard = page.cut().toJSON()
    else if (step.do === 'reload') hers = page.reopened()
    else if (step.do === 'part') [base, his] = [page.reopened(), page.reopened()]
    else if (step.do === 'merge') merge(base, his, hers)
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
  expect([shownOn(hers), shownOn(hers.reopened())], hers.lines().join('¶')).toEqual([wanted, wanted])
})
