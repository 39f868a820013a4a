/** Words that she types over the end of a `readAs` mark get that mark, although typing after it does not extend it. */
import { isChangeOrigin } from '@tiptap/extension-collaboration'
import type { Mark } from '@tiptap/pm/model'
import { type EditorState, Plugin, type Transaction } from '@tiptap/pm/state'
import { ReplaceStep, type Step } from '@tiptap/pm/transform'
import { READ_AS } from '#shared/plan/blocks/readAs.ts'

/** A confirmation is only about the words that she saw. */
const markIn = (marks: readonly Mark[] | null | undefined): Mark | undefined =>
  marks?.find(({ type, attrs }) => type.name === READ_AS && attrs['as'] !== 'checked')

/** The mark that ends where the selection does, and has all of it. */
function markEndingAt({ selection: { $from, $to, empty } }: EditorState): Mark | undefined {
  const mark = markIn($to.nodeBefore?.marks)
  if (!mark || mark.isInSet($to.nodeAfter?.marks ?? [])) return undefined
  return empty || ($from.sameParent($to) && mark.isInSet($from.nodeAfter?.marks ?? [])) ? mark : undefined
}

function keepMark(first: Step | undefined, old: EditorState, state: EditorState): Transaction | null {
  const [before, { $to, empty }] = [old.selection, state.selection]
  const mark =
    first instanceof ReplaceStep &&
    first.to === before.to &&
    empty &&
    $to.start() === before.$to.start() &&
    markEndingAt(old)
  if (!mark || state.storedMarks?.includes(mark)) return null
  const isRetyping = !before.empty || $to.pos < before.to || markIn(old.storedMarks)
  if (!isRetyping) return null
  const { tr } = state
  if (!before.empty && $to.pos > before.from) tr.addMark(before.from, $to.pos, mark)
  const last = tr.selection.$to.nodeBefore
  // The next words get a stored mark, because adding one to them would end an input method's composition.
  if (last && mark.isInSet(last.marks) && !/\p{P}$/u.test(last.textContent)) tr.setStoredMarks(last.marks)
  return tr.docChanged || tr.storedMarksSet ? tr : null
}

export const retypeMarked = (): Plugin =>
  new Plugin({
    appendTransaction: (changes, old, state) =>
      changes.some(isChangeOrigin) ? null : keepMark(changes[0]?.steps[0], old, state),
  })
