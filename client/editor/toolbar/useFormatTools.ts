import type { Command, Editor } from '@tiptap/core'
import { useEditorState } from '@tiptap/react'
import {
  Baseline,
  Bold,
  CalendarPlus,
  ChevronsLeftRight,
  ChevronsRightLeft,
  Columns3,
  Eraser,
  Highlighter,
  Image,
  Italic,
  List,
  ListIndentDecrease,
  ListIndentIncrease,
  ListOrdered,
  type LucideIcon,
  PanelTop,
  RectangleHorizontal,
  Redo2,
  SeparatorHorizontal,
  Strikethrough,
  Subscript,
  Superscript,
  Table,
  Target,
  TextAlignCenter,
  TextAlignEnd,
  TextAlignJustify,
  TextAlignStart,
  Underline,
  Undo2,
} from 'lucide-react'
import { NODES } from '#shared/text/schema.ts'
import { alignWords } from '../messages/align.ts'
import { editorWords } from '../messages/editor.ts'
import { fileWords } from '../../ui/files/messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { Shortcut } from '../../lib/shortcuts.ts'
import { toolbarWords } from '../messages/toolbar.ts'
import { layoutWords } from '../messages/layout.ts'
import { cursorElement, requestEntry } from '../format/entries.ts'
import { EDIT_MASTHEAD } from '../commands/masthead.ts'
import { resizeColumn } from '../schema/columnWidths.ts'
import {
  currentPages,
  followsPageBreak,
  insertPageBreak,
  removePageBreak,
  turnPages,
} from '../schema/pages.ts'
import { currentAlign } from '../align/alignment.ts'
import { clearFormatting } from '../format/blockStyle.ts'
import { listAt, toggleList } from '../commands/toggleList.ts'
import { changeIndent } from '../format/indent.ts'
import { insertTableBelow } from '../format/tables.ts'
import { pickImage } from '../image/insertImages.ts'
import { asOneUndo } from '../yjs/undo.ts'
import { undoManagerOf } from '../yjs/binding.ts'

export type FormatTool = {
  label: string
  icon: LucideIcon
  keys?: Shortcut
  /** Absent for a tool that is no toggle. */
  isActive?: boolean
  disabled?: boolean
  run: () => void
}
type Tools = Record<'history' | 'marks' | 'moreMarks' | 'align' | 'lists' | 'insert', FormatTool[]>

const HISTORY_TOOLS = [
  { name: 'undo', icon: Undo2, keys: 'undo' },
  { name: 'redo', icon: Redo2, keys: 'redo' },
] as const
export const MARK_TOOLS = [
  { name: 'bold', icon: Bold, keys: 'bold' },
  { name: 'italic', icon: Italic, keys: 'italic' },
  { name: 'underline', icon: Underline, keys: 'underline' },
  { name: 'strike', icon: Strikethrough, keys: 'strike' },
  { name: 'highlight', icon: Highlighter, keys: 'highlight' },
] as const
const FORMAT_TOOLS = [
  ...MARK_TOOLS,
  { name: 'red', icon: Baseline },
  { name: 'superscript', icon: Superscript, keys: 'superscript' },
  { name: 'subscript', icon: Subscript, keys: 'subscript' },
] as const
const COLUMN_TOOLS = [
  { name: 'widen', icon: ChevronsLeftRight, direction: 1 },
  { name: 'narrow', icon: ChevronsRightLeft, direction: -1 },
  { name: 'fitColumns', icon: Columns3, direction: 0 },
] as const
const ALIGN_TOOLS = [
  { name: 'left', icon: TextAlignStart },
  { name: 'center', icon: TextAlignCenter },
  { name: 'right', icon: TextAlignEnd },
  { name: 'justify', icon: TextAlignJustify },
] as const
const ENTRY_TOOLS = [
  { name: 'goal', icon: Target },
  { name: 'monthlyItem', icon: CalendarPlus },
] as const
const LIST_TOOLS = [
  { name: NODES.bulletList, icon: List },
  { name: NODES.orderedList, icon: ListOrdered },
] as const

/** The formatting tools by group, for the format bar and for the row above a phone's keyboard. */
export function useFormatTools(editor: Editor): Tools {
  const words = {
    ...useMessages(editorWords),
    ...useMessages(alignWords),
    ...useMessages(toolbarWords),
    ...useMessages(layoutWords),
  }
  const { insertImage } = useMessages(fileWords)
  const { active, align, inTable, possible, isLandscape, hasBreak } = useEditorState({
    editor,
    selector: ({ editor: now }) => ({
      active: [...FORMAT_TOOLS, ...LIST_TOOLS]
        .map(({ name }) => name)
        .filter((name) => now.isActive(name) || name === listAt(now.state)),
      align: currentAlign(now.state),
      isLandscape: currentPages(now.state).orientation === 'landscape',
      hasBreak: followsPageBreak(now.state),
      inTable: now.isActive(NODES.table),
      possible: HISTORY_TOOLS.map(({ name }) => (undoManagerOf(now.state)?.[`${name}Stack`].length ?? 0) > 0),
    }),
  })
  const run =
    (...steps: Command[]) =>
    (): void => {
      editor.view.focus()
      asOneUndo(editor, () => steps.forEach((step) => editor.commands.command(step)))
    }
  const marks = FORMAT_TOOLS.map(({ name, ...tool }) => ({
    ...tool,
    label: words[name],
    isActive: active.includes(name),
    run: run(({ commands }) => commands.toggleMark(name)),
  }))
  return {
    history: HISTORY_TOOLS.map(({ name, ...tool }, index) => ({
      ...tool,
      label: words[name],
      disabled: possible[index] !== true,
      run: () => editor.commands[name](),
    })),
    marks: marks.slice(0, 1),
    moreMarks: [...marks.slice(1), { label: words.clear, icon: Eraser, run: run(clearFormatting) }],
    align: [
      ...ALIGN_TOOLS.map(({ name, icon }) => ({
        label: words[name],
        icon,
        isActive: name === align,
        run: run(({ commands }) => commands.setTextAlign(name)),
      })),
      { label: words.indent, icon: ListIndentIncrease, run: run(changeIndent(1)) },
      { label: words.outdent, icon: ListIndentDecrease, run: run(changeIndent(-1)) },
      ...(inTable ? COLUMN_TOOLS : []).map(({ name, icon, direction }) => ({
        label: words[name],
        icon,
        run: run(resizeColumn(direction)),
      })),
    ],
    lists: LIST_TOOLS.map(({ name, icon }) => ({
      label: words[name],
      icon,
      keys: name,
      isActive: active.includes(name),
      run: run(toggleList(name)),
    })),
    insert: [
      ...ENTRY_TOOLS.map(({ name, icon }) => ({
        label: words[name],
        icon,
        run: () => requestEntry(cursorElement(editor), name, { atCursor: true }),
      })),
      { label: insertImage, icon: Image, run: () => pickImage(editor) },
      {
        label: words.insertTable,
        icon: Table,
        disabled: inTable,
        run: () => asOneUndo(editor, () => insertTableBelow(editor)),
      },
      hasBreak
        ? { label: words.removePageBreak, icon: SeparatorHorizontal, run: run(removePageBreak) }
        : {
            label: words.pageBreak,
            icon: SeparatorHorizontal,
            keys: 'pageBreak',
            run: run(insertPageBreak),
          },
      { label: words.landscape, icon: RectangleHorizontal, isActive: isLandscape, run: run(turnPages) },
      { label: words.masthead, icon: PanelTop, run: () => dispatchEvent(new Event(EDIT_MASTHEAD)) },
    ],
  }
}
