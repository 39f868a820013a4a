import { type ReactNode, useState } from 'react'
import { planStoreOf } from '../../editor/readings/planStore.ts'
import { useMessages } from '../../i18n/messages.ts'
import { type FormChanges, entryDraftOf } from '../fieldEditor/draft.ts'
import { peopleOf } from '../fieldEditor/offers.ts'
import type { OpenedEntry } from '../fieldEditor/openEntry.ts'
import { renamedOwner, saveEntries } from '../fieldEditor/saveEntries.ts'
import { BulkBar } from './BulkBar.tsx'
import type { GridContext } from './gridContext.ts'
import type { GroupActions } from './GroupRow.tsx'
import { tableWords } from './messages.ts'
import { moneyWords } from './moneyMessages.ts'
import { OwnerPopover } from './OwnerPopover.tsx'
import type { ShownRow } from './rows.ts'

type BulkEditing = { rename: GroupActions['rename']; element: ReactNode }

/** The exact day that a new time takes from an entry. A change in bulk has no preview that would show it. */
function lostDay(opened: OpenedEntry, changes: FormChanges): string | null {
  const day = opened.reading?.time
  return day && changes.due !== undefined && !entryDraftOf(opened, changes).reading?.time ? day : null
}

/** The bar of the ticked rows, and the edits of several rows in one undo step. */
export function useBulkEditing(grid: GridContext, barButtons: ReactNode): BulkEditing {
  const { journal, editor, members, groups, selection, notices, latest } = grid
  const { plan } = grid.typed
  const words = useMessages(tableWords)
  const { noFields } = useMessages(moneyWords)
  const [renaming, setRenaming] = useState<{ name: string; anchor: HTMLElement } | null>(null)
  const shown = (): ShownRow[] => groups.flatMap(({ rows }) => rows)
  const selected = selection.kind === 'rows' ? selection.rows : []

  const write = (all: readonly ShownRow[], changesFor: (opened: OpenedEntry) => FormChanges): void => {
    if (editor === null) return
    const lostDays: string[] = []
    const rows = all.filter(({ kind }) => kind !== 'cost')
    const now = latest(rows)
    const result = saveEntries(
      editor,
      now.flatMap((row) => (row && row.kind !== 'cost' ? row : [])),
      (opened) => {
        const changes = changesFor(opened)
        const day = lostDay(opened, changes)
        if (day) lostDays.push(words.lostDay(opened.reading?.title ?? opened.sentence, day))
        return changes
      },
    )
    const left = rows.filter((_, at) => !result.written.some((one) => one === now[at]))
    planStoreOf(editor).flush()
    selection.clear()
    notices.show(result.written.length > 0 ? words.written(result.written.length) : '', [
      ...(left.length > 0 ? [words.unwritten(left.map(({ cells }) => cells.title))] : []),
      ...(rows.length < all.length ? [noFields] : []),
      ...lostDays,
    ])
    selection.refocus()
  }
  const rename = (from: string, to: string): void =>
    write([...new Set(shown().filter(({ entry }) => entry?.owners.includes(from)))], (opened) =>
      renamedOwner(opened, from, to),
    )

  const element = (
    <div className="stack gap-2 task-footer">
      {notices.element}
      {editor && selected.length > 0 && (
        <BulkBar
          journal={journal}
          count={selected.length}
          plan={plan}
          people={peopleOf(members, plan)}
          onApply={(changesFor) => write(selected, changesFor)}
          onCancel={selection.clear}
        >
          {barButtons}
        </BulkBar>
      )}
      {editor && renaming && (
        <OwnerPopover
          journal={journal}
          anchor={renaming.anchor}
          label={words.renameOf(renaming.name)}
          people={peopleOf(members, plan).filter((name) => name !== renaming.name)}
          lang={plan.lang}
          onApply={(to) => rename(renaming.name, to)}
          onClose={() => setRenaming(null)}
        />
      )}
    </div>
  )
  return {
    element,
    rename: ({ name }, anchor, to) => (to === undefined ? setRenaming({ name, anchor }) : rename(name, to)),
  }
}
