import { type SyntheticEvent, useMemo } from 'react'
import { ownerOffers } from '#shared/reading/table/ownerOffers.ts'
import { separatorFor } from '#shared/reading/reader/entries.ts'
import { runOperations } from '../../../editor/commands/write.ts'
import { planStoreOf } from '../../../editor/readings/planStore.ts'
import { typedPlanOf, type TypedPlanState } from '../../../editor/readings/typedPlan.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { isShortcut } from '../../../lib/shortcuts.ts'
import { cursorAt } from '../cursor.ts'
import type { GridContext, GridHandlers } from '../gridContext.ts'
import { lineAt } from '../lines.ts'
import type { NotesByRow } from '../rowNotes.ts'
import { type ShownRow, taskTableOfState } from '../rows.ts'
import { offerWords } from './messages.ts'

function offersIn(typed: TypedPlanState, members: readonly string[]): NotesByRow {
  const { plan, text, front } = typed
  const offers = ownerOffers(plan, text.blocks, taskTableOfState(typed).rows, {
    members,
    decisions: front.decisions,
  })
  return new Map(
    Array.from(offers, ([key, names]) => [key, { offeredOwner: names.join(separatorFor(names.join(''))) }]),
  )
}

/** Offers each row the people whom its sentence names. A click, or Enter on the cell, accepts them (RULES R17). */
export function useOwnerOffers(grid: GridContext): { notes: NotesByRow; handlers: GridHandlers } {
  const { editor, typed, members, groups, selection, latest, notices } = grid
  const words = useMessages(offerWords)
  const notes = useMemo(
    (): NotesByRow => (editor === null ? new Map() : offersIn(typed, members)),
    [editor, typed, members],
  )

  /** False if a colleague has given the row an owner, or other words, since its offer was shown. */
  const accept = (shown: ShownRow, owners: string): boolean => {
    const [now, [row]] = [editor && typedPlanOf(editor.state), latest([shown])]
    if (!editor || !now || !row || row.kind === 'cost') return false
    if (offersIn(now, members).get(row.key)?.offeredOwner !== owners) return false
    const entry = { block: row.block, kind: row.kind, index: row.index }
    const refused = runOperations(editor, [{ type: 'set', entry, changes: { owners }, keepsSentence: true }])
    planStoreOf(editor).flush()
    return refused.size === 0
  }

  const acceptAt = (event: SyntheticEvent): void => {
    const at = cursorAt(event.target)
    const row = at?.column === 'owners' ? lineAt(groups, at)?.row : undefined
    const owners = row && notes.get(row.key)?.offeredOwner
    if (!at || !row || owners === undefined) return
    event.preventDefault()
    notices.show('', accept(row, owners) ? [] : [words.changed])
    // The pressed button goes away.
    selection.moveTo(at)
  }
  const handlers: GridHandlers = {
    onClick: (event) => {
      if (event.target instanceof Element && event.target.closest('.task-offer')) acceptAt(event)
    },
    onKeyDown: (event) => {
      if (isShortcut(event.nativeEvent, 'acceptOffer')) acceptAt(event)
    },
  }
  return { notes, handlers }
}
