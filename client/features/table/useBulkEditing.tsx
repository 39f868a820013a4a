import type { Editor } from '@tiptap/core'
import { X } from 'lucide-react'
import { type ReactNode, useRef, useState } from 'react'
import type { Plan } from '#shared/plan/plan.ts'
import { planStoreOf } from '../../editor/readings/planStore.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Button } from '../../ui/Button.tsx'
import { Toast, useToast } from '../../ui/Toast.tsx'
import { type Changes, draftOf } from '../fieldEditor/draft.ts'
import { fieldFormWords } from '../fieldEditor/messages.ts'
import { peopleOf } from '../fieldEditor/offers.ts'
import type { OpenedEntry } from '../fieldEditor/openEntry.ts'
import { renamedOwner, saveEntries } from '../fieldEditor/saveEntries.ts'
import { BulkBar } from './BulkBar.tsx'
import type { GroupActions } from './GroupRow.tsx'
import { tableWords } from './messages.ts'
import { OwnerPopover } from './OwnerPopover.tsx'
import type { ShownGroup, ShownRow } from './rows.ts'
import type { GridCursor } from './useCursor.ts'

type Options = {
  journal: Journal
  /** Null for a reader. */
  editor: Editor | null
  plan: Plan
  members: readonly string[]
  groups: readonly ShownGroup[]
  focus: GridCursor
}

type BulkEditing = {
  /** Row keys. */
  selection: ReadonlySet<string>
  add: (rows: readonly ShownRow[]) => void
  /** With `isRange`, all rows from the one that was toggled last. */
  toggle: (rows: readonly ShownRow[], isRange: boolean) => void
  clear: () => void
  rename: GroupActions['rename']
  element: ReactNode
}

const NONE: ReadonlySet<string> = new Set()

/** More would fill a phone's screen. */
const MAX_NOTES = 4

/** The exact day that a new time takes from an entry. A change in bulk has no preview that would show it. */
function lostDay(opened: OpenedEntry, changes: Changes): string | null {
  const day = opened.reading?.time
  return day && changes.due !== undefined && !draftOf(opened, changes).reading?.time ? day : null
}

/** The selection, and the edits of several rows in one undo step. */
export function useBulkEditing({ journal, editor, plan, members, groups, focus }: Options): BulkEditing {
  const words = useMessages(tableWords)
  const { close } = useMessages(commonWords)
  const [selection, setSelection] = useState(NONE)
  const [renaming, setRenaming] = useState<{ name: string; anchor: HTMLElement } | null>(null)
  const [notes, setNotes] = useState<readonly string[]>([])
  const [status, showStatus] = useToast()
  const lastToggled = useRef<string | undefined>(undefined)
  const shown = (): ShownRow[] => groups.flatMap(({ rows }) => rows)
  const selected = selection.size === 0 ? [] : [...new Set(shown().filter(({ key }) => selection.has(key)))]

  const set = (rows: readonly ShownRow[], isOn: boolean): void => {
    if (editor === null) return
    const next = new Set(selection)
    for (const { key } of rows) next[isOn ? 'add' : 'delete'](key)
    setSelection(next)
  }
  const write = (rows: readonly ShownRow[], changesFor: (opened: OpenedEntry) => Changes): void => {
    if (editor === null) return
    const lostDays: string[] = []
    const result = saveEntries(editor, rows, (opened) => {
      const changes = changesFor(opened)
      const day = lostDay(opened, changes)
      if (day) lostDays.push(words.lostDay(opened.reading?.title ?? opened.sentence, day))
      return changes
    })
    const left = rows.filter((row) => result.unwritten.includes(row))
    planStoreOf(editor).flush()
    setSelection(NONE)
    setNotes([
      ...(left.length > 0 ? [words.unwritten(left.map(({ cells }) => cells.title))] : []),
      ...lostDays,
    ])
    showStatus(result.written.length > 0 ? words.written(result.written.length) : '')
    if (focus.cursor !== null) focus.moveTo(focus.cursor, false)
  }
  const rename = (from: string, to: string): void =>
    write([...new Set(shown().filter(({ entry }) => entry?.owners.includes(from)))], (opened) =>
      renamedOwner(opened, from, to),
    )

  const element = editor && (
    <div className="stack gap-2 task-footer">
      {notes.length > 0 && (
        <div className="row nowrap note tone-warn">
          <p className="grow" role="alert">
            {notes.slice(0, MAX_NOTES).join(' ')}
            {notes.length > MAX_NOTES && ' …'}
          </p>
          <Button variant="icon" aria-label={close} onClick={() => setNotes([])}>
            <X size={18} aria-hidden />
          </Button>
        </div>
      )}
      <Toast className="task-toast" text={selected.length > 0 ? '' : status} />
      {selected.length > 0 && (
        <BulkBar
          journal={journal}
          count={selected.length}
          plan={plan}
          people={peopleOf(members, plan)}
          onApply={(changesFor) => write(selected, changesFor)}
          onCancel={() => setSelection(NONE)}
        />
      )}
      {renaming && (
        <OwnerPopover
          journal={journal}
          anchor={renaming.anchor}
          label={words.renameOf(renaming.name)}
          example={fieldFormWords[plan.lang].examples.owners}
          people={peopleOf(members, plan).filter((name) => name !== renaming.name)}
          lang={plan.lang}
          onApply={(to) => rename(renaming.name, to)}
          onClose={() => setRenaming(null)}
        />
      )}
    </div>
  )
  return {
    selection,
    element,
    add: (rows) => set(rows, true),
    clear: () => setSelection(NONE),
    toggle: (rows, isRange) => {
      const all = isRange ? shown() : []
      const ends = [lastToggled.current, rows[0]?.key].map((key) => all.findIndex((row) => row.key === key))
      const range = ends.includes(-1) ? rows : all.slice(Math.min(...ends), Math.max(...ends) + 1)
      lastToggled.current = rows[0]?.key
      set(range, !rows.every(({ key }) => selection.has(key)))
    },
    rename: ({ name }, anchor, to) => (to === undefined ? setRenaming({ name, anchor }) : rename(name, to)),
  }
}
