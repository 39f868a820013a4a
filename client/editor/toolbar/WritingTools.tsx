import type { Editor } from '@tiptap/core'
import { useEditorState } from '@tiptap/react'
import { useEffect, useState } from 'react'
import { useKeyboardHeight } from '../../ui/useKeyboardHeight.ts'
import { PhoneTools } from './PhoneTools.tsx'
import { TableTools } from './TableTools.tsx'
import './toolbar.css'

type Place = { top: number; height: number }

/** The table that the cursor is in. */
function tableOf({ view, state }: Editor): Element | null {
  const { node } = view.domAtPos(state.selection.from)
  return (node instanceof Element ? node : node.parentElement)?.closest('table') ?? null
}

/** The current table's position on the sheet in pixels, or null outside a table. */
function useTablePosition(editor: Editor, inTable: boolean): Place | null {
  const [place, setPlace] = useState<Place | null>(null)
  useEffect(() => {
    if (!inTable) return undefined
    const { dom } = editor.view
    const measure = (): void => {
      const [sheet, table] = [dom.closest('.sheet'), tableOf(editor)]
      if (sheet === null || table === null) return
      const { top, height } = table.getBoundingClientRect()
      const next = { top: top - sheet.getBoundingClientRect().top, height }
      setPlace((old) => (old?.top === next.top && old.height === next.height ? old : next))
    }
    // Edits can resize or move the table.
    const sizes = new ResizeObserver(measure)
    sizes.observe(dom)
    editor.on('transaction', measure)
    return () => {
      sizes.disconnect()
      editor.off('transaction', measure)
    }
  }, [editor, inTable])
  return inTable ? place : null
}

/** Shows table tools below the table, or all tools above the keyboard on a phone. */
export function WritingTools({ editor, isWordsOnly = false }: { editor: Editor; isWordsOnly?: boolean }) {
  const keyboard = useKeyboardHeight()
  const { isFocused, inTable } = useEditorState({
    editor,
    selector: ({ editor: now }) => ({ isFocused: now.isFocused, inTable: now.isActive('table') }),
  })
  // A select takes the focus from the text, and must not be hidden with the tools.
  const [isChoosing, setChoosing] = useState(false)
  const writes = isFocused || (inTable && isChoosing)
  const table = useTablePosition(editor, inTable)
  const place =
    table === null ? {} : { '--table-top': `${table.top}px`, '--table-height': `${table.height}px` }
  return (
    <div className="writing-tools" data-writes={writes} style={{ marginBottom: keyboard, ...place }}>
      {inTable && <TableTools editor={editor} onChoosing={setChoosing} />}
      {writes && !isWordsOnly && <PhoneTools editor={editor} />}
    </div>
  )
}
