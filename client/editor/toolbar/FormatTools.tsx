import { Toolbar } from '@base-ui/react/toolbar'
import type { Command, Editor } from '@tiptap/core'
import { useEditorState } from '@tiptap/react'
import {
  Bold,
  Eraser,
  Highlighter,
  Image,
  Italic,
  List,
  ListIndentDecrease,
  ListIndentIncrease,
  ListOrdered,
  Strikethrough,
  Table,
  TableCellsMerge,
  TableCellsSplit,
  TextAlignCenter,
  TextAlignEnd,
  TextAlignJustify,
  TextAlignStart,
  Underline,
} from 'lucide-react'
import { mergeCells, splitCell } from '@tiptap/pm/tables'
import { NODES } from '../../../shared/text/schema.ts'
import { alignWords } from '../messages/align.ts'
import { editorWords } from '../messages/editor.ts'
import { fileWords } from '../../ui/files/messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { toolbarWords } from '../messages/toolbar.ts'
import { currentAlign } from '../align/alignment.ts'
import { clearFormatting, convertBlocks } from '../format/blockStyle.ts'
import { changeIndent } from '../format/indent.ts'
import { insertTableBelow, mergeSelectedCells, splitMergedCell } from '../format/tables.ts'
import { pickImage } from '../image/insertImages.ts'
import { asOneUndo } from '../yjs/undo.ts'
import { ToolButton } from './ToolButton.tsx'

export const MARK_TOOLS = [
  { name: 'bold', icon: Bold, keys: 'Ctrl+B' },
  { name: 'italic', icon: Italic, keys: 'Ctrl+I' },
  { name: 'underline', icon: Underline, keys: 'Ctrl+U' },
  { name: 'strike', icon: Strikethrough, keys: 'Ctrl+Shift+S' },
  { name: 'highlight', icon: Highlighter, keys: 'Ctrl+Shift+H' },
] as const
const ALIGN_TOOLS = [
  { name: 'left', icon: TextAlignStart },
  { name: 'center', icon: TextAlignCenter },
  { name: 'right', icon: TextAlignEnd },
  { name: 'justify', icon: TextAlignJustify },
] as const
const LIST_TOOLS = [
  { name: NODES.bulletList, icon: List },
  { name: NODES.orderedList, icon: ListOrdered },
] as const

/** The formatting buttons: in the top bar, or above a phone's keyboard. */
export function FormatTools({ editor }: { editor: Editor }) {
  const words = { ...useMessages(editorWords), ...useMessages(alignWords), ...useMessages(toolbarWords) }
  const { insertImage } = useMessages(fileWords)
  const { active, align, inTable, canMerge, canSplit } = useEditorState({
    editor,
    selector: ({ editor: now }) => ({
      active: [...MARK_TOOLS, ...LIST_TOOLS].map(({ name }) => name).filter((name) => now.isActive(name)),
      align: currentAlign(now.state),
      inTable: now.isActive(NODES.table),
      canMerge: mergeCells(now.state),
      canSplit: splitCell(now.state),
    }),
  })
  const run =
    (...steps: Command[]) =>
    (): void => {
      editor.view.focus()
      asOneUndo(editor, () => steps.forEach((step) => editor.commands.command(step)))
    }
  return (
    <>
      {MARK_TOOLS.map(({ name, icon, keys }) => (
        <ToolButton
          key={name}
          label={words[name]}
          icon={icon}
          hint={keys}
          aria-pressed={active.includes(name)}
          onClick={run(({ commands }) => commands.toggleMark(name))}
        />
      ))}
      <ToolButton label={words.clear} icon={Eraser} onClick={run(clearFormatting)} />
      <Toolbar.Separator />
      {ALIGN_TOOLS.map(({ name, icon }) => (
        <ToolButton
          key={name}
          label={words[name]}
          icon={icon}
          aria-pressed={name === align}
          onClick={run(({ commands }) => commands.setTextAlign(name))}
        />
      ))}
      <ToolButton label={words.outdent} icon={ListIndentDecrease} onClick={run(changeIndent(-1))} />
      <ToolButton label={words.indent} icon={ListIndentIncrease} onClick={run(changeIndent(1))} />
      <Toolbar.Separator />
      {LIST_TOOLS.map(({ name, icon }) => (
        <ToolButton
          key={name}
          label={words[name]}
          icon={icon}
          aria-pressed={active.includes(name)}
          onClick={run(convertBlocks(NODES.paragraph), ({ commands }) =>
            commands.toggleList(name, NODES.listItem),
          )}
        />
      ))}
      <Toolbar.Separator />
      <ToolButton label={insertImage} icon={Image} onClick={() => pickImage(editor)} />
      <ToolButton
        label={words.insertTable}
        icon={Table}
        disabled={inTable}
        onClick={() => asOneUndo(editor, () => insertTableBelow(editor))}
      />
      <ToolButton
        label={words.mergeCells}
        icon={TableCellsMerge}
        hint={words.mergeHint}
        disabled={!canMerge}
        onClick={run(mergeSelectedCells)}
      />
      <ToolButton
        label={words.splitCell}
        icon={TableCellsSplit}
        disabled={!canSplit}
        onClick={run(splitMergedCell)}
      />
    </>
  )
}
