/** Words that she types over the end of a `readAs` mark get that mark, although typing after it does not extend it. */
import { isChangeOrigin } from '@tiptap/extension-collaboration'
import type { Mark, ResolvedPos } from '@tiptap/pm/model'
import { type EditorState, Plugin, PluginKey, type Transaction } from '@tiptap/pm/state'
import { ReplaceStep } from '@tiptap/pm/transform'
import { READ_AS } from '#shared/plan/blocks/readAs.ts'

/** Whether she is retyping, until she moves the cursor or ends the clause. */
const key = new PluginKey<boolean>('retypeMarked')

/** A confirmation is left out, because it is only about the words that she saw. */
function markEndingAt({ nodeBefore, nodeAfter }: ResolvedPos): Mark | undefined {
  const mark = nodeBefore?.marks.find(({ type, attrs }) => type.name === READ_AS && attrs['as'] !== 'checked')
  return mark?.isInSet(nodeAfter?.marks ?? []) ? undefined : mark
}

function keepMark(
  [change]: readonly Transaction[],
  old: EditorState,
  state: EditorState,
): Transaction | null {
  const step = change?.steps[0]
  if (!change || isChangeOrigin(change) || !(step instanceof ReplaceStep)) return null
  const { from, to, slice } = step
  const [$from, $to] = [old.doc.resolve(from), old.doc.resolve(to)]
  const mark = to === old.selection.to && markEndingAt($to)
  const end = from + slice.size
  if (!mark || !$from.sameParent($to) || state.selection.from !== end || slice.openStart > 0) return null
  if (from === to ? !key.getState(old) : !mark.isInSet($from.nodeAfter?.marks ?? [])) return null
  const endsClause = /\p{P}$/u.test(slice.content.textBetween(0, slice.size))
  return state.tr.addMark(from, end, mark).setMeta(key, !endsClause)
}

export const retypeMarked = (): Plugin<boolean> =>
  new Plugin({
    key,
    state: {
      init: (): boolean => false,
      apply: (change, isRetyping, old) =>
        (change.getMeta(key) as boolean | undefined) ??
        (isRetyping && (change.docChanged || change.selection.eq(old.selection))),
    },
    appendTransaction: keepMark,
    props: {
      handleDOMEvents: {
        // A composition must begin inside the mark's element, because moving it there would end it.
        compositionstart({ state, dispatch }) {
          const { $to } = state.selection
          if (key.getState(state) && markEndingAt($to))
            dispatch(state.tr.setStoredMarks($to.nodeBefore?.marks ?? null))
        },
      },
    },
  })
