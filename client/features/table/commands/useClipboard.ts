import { type ReactNode, useEffect, useEffectEvent, useRef } from 'react'
import { MAX_PASTED_CELLS } from '../../../editor/paste/visibleHtml.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { isDataCell } from '../cursor.ts'
import type { GridContext } from '../gridContext.ts'
import { type CopiedCells, copyOf, typedForm } from './cellValues.ts'
import { readClipboard, writeClipboard } from './clipboardFormats.ts'
import { commandWords } from './messages.ts'
import { pasteOver, selectedLines } from './paste.ts'
import { Refused, type RunCommand } from './runCommand.ts'
import { titledSheet } from './sheetColumns.ts'
import { preparePaste } from './titledPaste.ts'
import { useTitledPaste } from './useTitledPaste.tsx'

/** Safari sends `copy`, `cut` and `paste` outside an input only if the event before it is cancelled. */
const EVENTS = ['copy', 'cut', 'paste', 'beforecopy', 'beforecut', 'beforepaste']

/**
 * Copy, cut and paste, through the events that plain http has too. The browser aims them at the text selection, which
 * a cell without an input does not hold, so the document listens. `remove` clears or deletes the selection.
 * Returns the preview of a paste, while there is one.
 */
export function useClipboard(grid: GridContext, run: RunCommand, remove: () => void): ReactNode {
  const { typed, selection, cells, notices } = grid
  const words = useMessages(commandWords)
  const copied = useRef<CopiedCells | null>(null)
  const titled = useTitledPaste(grid, run, () => {
    copied.current = null
  })

  const copy = (event: ClipboardEvent): void => {
    const rows = selectedLines(grid).map(({ row }) => ({
      id: row.id,
      own: new Map(selection.columns.map((column) => [column, copyOf(row, column, typed)])),
    }))
    const count = rows.length * selection.columns.length
    if (cells.isOpen || count === 0 || event.clipboardData === null) return
    event.preventDefault()
    writeClipboard(
      event.clipboardData,
      rows.map(({ own }) => [...own.values()]),
    )
    notices.show(words.copied(count))
    copied.current = event.type === 'copy' ? new Map(rows.map(({ id, own }) => [id, own])) : null
    if (event.type === 'cut') remove()
  }

  const paste = (event: ClipboardEvent): void => {
    event.preventDefault()
    const pasted = readClipboard(event)
    const [only, other] = pasted?.sheet.flat() ?? []
    const { cursor, group, isOnAdd } = selection
    if (cells.isOpen && only != null && other === undefined) {
      // The browser would insert the quotation marks that a spreadsheet puts around several lines.
      document.execCommand(
        'insertText',
        false,
        typedForm(only, isDataCell(cursor) ? cursor.column : 'title', typed),
      )
      return
    }
    run((command) => {
      if (pasted === null) throw new Refused(words.tooMany(MAX_PASTED_CELLS))
      if (only === undefined) throw new Refused(words.noCells)
      const { sheet, isOwn } = pasted
      const addingTo = isOnAdd && group ? group : null
      // One value goes where it is put, as if it were typed.
      const isSingle = other === undefined
      const rows = isSingle && !addingTo ? null : titledSheet(command, sheet, addingTo)
      if (rows) return titled.start(command, preparePaste(command, rows, addingTo, copied.current, isOwn))
      const status = pasteOver(command, sheet, isOwn || isSingle ? null : copied.current)
      copied.current = null
      return status
    })
  }

  const onEvent = useEffectEvent((event: Event): void => {
    const active = document.activeElement
    const isInside = selection.grid.current?.contains(active) || active?.closest('.task-bar')
    // The inputs of an open cell's preview keep their own clipboard.
    if (!isInside || active?.closest('.task-preview')) return
    if (event.type.startsWith('before') || !(event instanceof ClipboardEvent)) {
      if (!cells.isOpen) event.preventDefault()
    } else if (event.type === 'paste') paste(event)
    else copy(event)
    // The editor may still hold the text selection, and must not act on the event too.
    event.stopPropagation()
  })
  useEffect(() => {
    const stop = new AbortController()
    const listener = (event: Event): void => onEvent(event)
    for (const name of EVENTS)
      document.addEventListener(name, listener, { capture: true, signal: stop.signal })
    return () => stop.abort()
  }, [])
  return titled.preview
}
