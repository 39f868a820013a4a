import { type ReactNode, type SyntheticEvent, useMemo, useState } from 'react'
import { type OwnerOffer, ownerOffers } from '#shared/reading/table/ownerOffers.ts'
import { separatorFor } from '#shared/reading/reader/fields/spans.ts'
import type { Operation } from '#shared/writing/operations.ts'
import { runOperations } from '../../../editor/commands/write.ts'
import { planStoreOf } from '../../../editor/readings/planStore.ts'
import { typedPlanOf, type TypedPlanState } from '../../../editor/readings/typedPlan.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { isShortcut } from '../../../lib/shortcuts.ts'
import { cursorAt } from '../cursor.ts'
import type { GridContext, GridHandlers } from '../gridContext.ts'
import { lineAt } from '../lines.ts'
import type { NotesByRow, RowNotes } from '../rowNotes.ts'
import { tableOf } from '../rows.ts'
import { offerWords } from './messages.ts'
import { type Offer, OffersDialog } from './OffersDialog.tsx'

export type OwnerOffers = {
  notes: NotesByRow
  handlers: GridHandlers
  /** The number of rows with a likely owner. `preview` lists them in `dialog`. */
  count: number
  preview: () => void
  dialog: ReactNode
}

/** The likely names are offered together with the row's owners, and then each name alone. */
function notesOf({ likely, others }: OwnerOffer, owners: readonly string[]): RowNotes {
  const together = [...owners, ...likely].join(separatorFor(likely.join('')))
  return {
    offeredOwners: [...new Set([together, ...likely, ...others])].filter((owner) => owner !== ''),
    likelyOwner: owners.length === 0 && likely.length > 0 ? together : undefined,
  }
}

function offersIn(typed: TypedPlanState, members: readonly string[]): NotesByRow {
  const { plan, text, front } = typed
  const { rows } = tableOf(typed)
  const offers = ownerOffers(plan, text.blocks, rows, { members, verdicts: front.verdicts })
  return new Map(
    rows.flatMap(({ key, entry }): [string, RowNotes][] => {
      const offer = offers.get(key)
      return offer ? [[key, notesOf(offer, entry.owners)]] : []
    }),
  )
}

const pressedOwner = ({ target }: SyntheticEvent): string | undefined =>
  target instanceof Element ? target.closest<HTMLElement>('.task-offer')?.dataset['owner'] : undefined

/** Offers names to the rows that mention them: each in its cell, and the likely ones all at once (RULES R17). */
export function useOwnerOffers({
  editor,
  typed,
  members,
  groups,
  selection,
  latest,
  notices,
}: GridContext): OwnerOffers {
  const words = useMessages(offerWords)
  const [previewed, setPreviewed] = useState<readonly Offer[] | null>(null)
  if (previewed !== null && editor === null) setPreviewed(null)
  const notes = useMemo(
    (): NotesByRow => (editor === null ? new Map() : offersIn(typed, members)),
    [editor, typed, members],
  )

  const accept = (offers: readonly Offer[]): void => {
    const now = editor && typedPlanOf(editor.state)
    if (!editor || !now) return
    const current = offersIn(now, members)
    // A colleague may have given the row an owner, or other words, since its offer was shown.
    const operations = latest(offers.map(({ row }) => row)).flatMap((row, at): Operation[] => {
      const owners = row && current.get(row.key)?.offeredOwners?.find((one) => one === offers[at]?.owner)
      if (!row || row.kind === 'cost' || owners === undefined) return []
      const entry = { block: row.block, kind: row.kind, index: row.index }
      return [{ type: 'set', entry, changes: { owners }, keepsSentence: true }]
    })
    const refused = operations.length === 0 ? 0 : runOperations(editor, operations).size
    planStoreOf(editor).flush()
    const skipped = offers.length - operations.length + refused
    notices.show('', skipped > 0 ? [words.changed(skipped)] : [])
    setPreviewed(null)
  }

  const acceptAt = (event: SyntheticEvent): void => {
    const at = cursorAt(event.target)
    const row = at?.column === 'owners' ? lineAt(groups, at)?.row : undefined
    const { offeredOwners, likelyOwner } = (row && notes.get(row.key)) ?? {}
    // Where there is a choice, Enter on the cell leads to its buttons.
    const owner = pressedOwner(event) ?? (offeredOwners?.length === 1 ? likelyOwner : undefined)
    if (!at || !row || owner === undefined) return
    event.preventDefault()
    accept([{ row, owner }])
    // The pressed button goes away.
    selection.moveTo(at)
  }
  const handlers: GridHandlers = {
    onClick: (event) => {
      if (pressedOwner(event) !== undefined) acceptAt(event)
    },
    onKeyDown: (event) => {
      if (isShortcut(event.nativeEvent, 'acceptOffer')) acceptAt(event)
    },
  }

  const preview = (): void => {
    const rows = [...new Set(groups.flatMap((group) => group.rows))]
    setPreviewed(
      rows.flatMap((row) => {
        const owner = notes.get(row.key)?.likelyOwner
        return owner === undefined ? [] : { row, owner }
      }),
    )
  }
  const acceptPreviewed = (offers: readonly Offer[]): void => {
    accept(offers)
    // The head's button may go away, and undo needs the focus in the table.
    const first = offers[0]?.row
    const group = first && groups.find(({ rows }) => rows.some(({ id }) => id === first.id))
    if (first && group) selection.moveTo({ group: group.key, row: first.id, column: 'owners' })
  }
  const count = [...notes.values()].filter(({ likelyOwner }) => likelyOwner !== undefined).length
  const dialog = previewed && (
    <OffersDialog offers={previewed} onAccept={acceptPreviewed} onClose={() => setPreviewed(null)} />
  )
  return { notes, handlers, count, preview, dialog }
}
