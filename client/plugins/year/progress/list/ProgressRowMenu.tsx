import { type RefObject, useState } from 'react'
import type { RowEvent } from '#shared/record/progress/events.ts'
import type { ProgressRow } from '#shared/plugins/year/progress/rows.ts'
import { useMessages } from '../../../../i18n/messages.ts'
import { navigate } from '../../../../lib/router.ts'
import { Menu, MenuItem, MenuSeparator } from '../../../../ui/Menu.tsx'
import { findRow, type ViewProps } from '../report/target.ts'
import { listWords } from './messages.ts'
import { RetimeDialog } from './RetimeDialog.tsx'
import { CountingDialog, MergeDialog, RenameRowDialog } from './RowDialogs.tsx'

export type OpenMenu = { key: string; anchor: RefObject<HTMLElement> }

type Props = ViewProps & {
  menu: OpenMenu
  onReport: (row: ProgressRow) => void
  /** The row has left the list. */
  onRemoved: (text: string, undo: RowEvent) => void
  onClose: () => void
}

const DIALOGS = {
  rename: RenameRowDialog,
  retime: RetimeDialog,
  merge: MergeDialog,
  counting: CountingDialog,
}

/** A row's ⋯ menu, and the dialog that it opens. */
export function ProgressRowMenu({ view, menu: { key, anchor }, onReport, onRemoved, onClose }: Props) {
  const list = useMessages(listWords)
  const [dialog, setDialog] = useState<keyof typeof DIALOGS | null>(null)
  const { progress, journal } = view
  const row = findRow(progress, key)
  if (row === undefined) return null
  const change = (event: RowEvent): void => {
    journal.propose(event)
    onClose()
    if (event.kind === 'row-hidden') onRemoved(list.wasHidden, { ...event, hidden: false })
    if (event.kind === 'row-merged' && event.into !== null)
      onRemoved(list.wasMerged, { ...event, into: null })
  }
  if (dialog !== null) {
    const Dialog = DIALOGS[dialog]
    return <Dialog journal={view.journal} progress={progress} row={row} onChange={change} onClose={onClose} />
  }
  // A dialog returns the focus to where it was when it opened.
  const item = (label: string, run: () => void, id = label) => (
    <MenuItem
      key={id}
      closeOnClick={false}
      onClick={() => {
        anchor.current.focus()
        run()
      }}
    >
      {label}
    </MenuItem>
  )
  const opens = (name: keyof typeof DIALOGS) => item(list[name], () => setDialog(name))
  return (
    <Menu
      open
      anchor={anchor}
      aria-label={row.title}
      finalFocus={anchor}
      onOpenChange={(isOpen) => isOpen || onClose()}
    >
      {item(row.goal ? list.reportGoal : list.reportInFull, () => {
        onClose()
        onReport(row)
      })}
      {row.goal && opens('counting')}
      {row.block !== null &&
        item(list.showInText, () => navigate(`/plan/${progress.baseline.current}#block=${row.block}`))}
      <MenuSeparator />
      {opens('rename')}
      {opens('retime')}
      {opens('merge')}
      {row.merged.map((part) =>
        item(
          list.split(part.title),
          () => change({ kind: 'row-merged', row: part.key, into: null }),
          part.key,
        ),
      )}
      {item(list.hide, () => change({ kind: 'row-hidden', row: row.key, hidden: true }))}
    </Menu>
  )
}
