import type { Editor } from '@tiptap/core'
import { type ReactNode, useMemo } from 'react'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { requestFix } from '../../editor/readings/fixRequest.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Menu, MenuItem } from '../../ui/Menu.tsx'
import { isFocusFree } from './cursor.ts'
import { tableWords } from './messages.ts'
import { anchorOnRow } from './rowNotes.ts'
import type { ShownRow } from './rows.ts'

type RowMenuProps = {
  row: ShownRow
  anchor: HTMLElement
  /** Null for a reader. */
  editor: Editor | null
  /** Undefined if the user may not comment. */
  commenting: Commenting | undefined
  onClose: () => void
  /** Further items. */
  children: ReactNode
}

/** All rows share one menu. */
export function RowMenu({ row, anchor, editor, commenting, onClose, children }: RowMenuProps) {
  const words = useMessages(tableWords)
  const anchorRef = useMemo(() => ({ current: anchor }), [anchor])
  const { block, kind, index } = row
  const comment = (): void => {
    const place = commenting && anchorOnRow(commenting.doc, row)
    if (place) commenting.begin(place)
  }
  return (
    <Menu
      open
      dense
      anchor={anchorRef}
      aria-label={words.more(row.cells.title)}
      finalFocus={() => isFocusFree() && anchor}
      onOpenChange={(isOpen) => !isOpen && onClose()}
    >
      {commenting && <MenuItem onClick={comment}>{words.comment}</MenuItem>}
      {editor && kind !== 'cost' && (
        <MenuItem onClick={() => requestFix(anchor, { block, kind, index }, null)}>
          {words.allFields}
        </MenuItem>
      )}
      {children}
    </Menu>
  )
}
