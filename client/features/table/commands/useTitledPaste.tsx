import { type ReactNode, useState } from 'react'
import { flushSync } from 'react-dom'
import type { GridContext } from '../gridContext.ts'
import { PastePreview } from './PastePreview.tsx'
import { type TableCommand, Refused, type RunCommand } from './runCommand.ts'
import { needsPreview, type TitledPaste, writePaste } from './titledPaste.ts'

/** `refusal` is why the last attempt changed nothing. */
type Pending = { paste: TitledPaste; refusal: string | null }

/** Writes a paste that has titles, after a preview if it needs one. `start` returns what to announce. */
export function useTitledPaste(
  grid: GridContext,
  run: RunCommand,
  onWritten: () => void,
): { start: (command: TableCommand, paste: TitledPaste) => string; preview: ReactNode } {
  const [pending, setPending] = useState<Pending | null>(null)
  if (pending !== null && grid.editor === null) setPending(null)

  const write = (command: TableCommand, paste: TitledPaste): string => {
    const status = writePaste(command, paste)
    onWritten()
    return status
  }
  const start = (command: TableCommand, paste: TitledPaste): string => {
    if (!needsPreview(paste)) return write(command, paste)
    // The preview takes the focus, which would save an open cell.
    if (grid.cells.isOpen) flushSync(grid.cells.cancel)
    setPending({ paste, refusal: null })
    return ''
  }
  const close = (): void => {
    flushSync(() => {
      setPending(null)
      grid.selection.refocus()
    })
  }
  const confirm = (paste: TitledPaste): void => {
    close()
    run((command) => {
      try {
        return write(command, paste)
      } catch (error) {
        if (!(error instanceof Refused)) throw error
        // She keeps her answers, and can change the one that was refused.
        setPending({ paste: withoutGone(paste, command), refusal: error.message })
        return ''
      }
    })
  }
  const preview = pending && (
    <PastePreview
      {...pending}
      onChange={(paste) => setPending({ paste, refusal: null })}
      onConfirm={() => confirm(pending.paste)}
      onClose={close}
    />
  )
  return { start, preview }
}

/** Asks about the rows that were deleted while the preview was open. */
function withoutGone(paste: TitledPaste, { grid }: TableCommand): TitledPaste {
  const latest = grid.latest(paste.table)
  const table = paste.table.filter((_, at) => latest[at] !== undefined)
  const left = new Set(table)
  return {
    ...paste,
    table,
    expected: paste.expected.filter((row) => left.has(row)),
    rows: paste.rows.map((row) =>
      typeof row.to === 'string' || left.has(row.to) ? row : { ...row, to: 'skip', doubt: 'gone' },
    ),
  }
}
