import { type Attributes, type Command, Extension, type Node as NodeType } from '@tiptap/core'
import { selectNodeBackward, selectNodeForward } from '@tiptap/pm/commands'
import type { Node } from '@tiptap/pm/model'
import { NodeSelection, Plugin } from '@tiptap/pm/state'
import { fixTables, isInTable } from '@tiptap/pm/tables'
import type { EditorView } from '@tiptap/pm/view'
import { parseColumnRole } from '#shared/plan/blocks/block.ts'
import { rowField } from '#shared/plan/blocks/row.ts'
import { widthsField } from '#shared/plan/blocks/columns.ts'
import { NODES } from '#shared/text/schema.ts'
import { isLocalEdit } from '../yjs/binding.ts'

/** The positions inside empty table cells. */
function emptyCells(doc: Node): number[] {
  const positions: number[] = []
  doc.forEach((block, start) => {
    if (block.type.name !== NODES.table) return
    block.descendants((node, position) => {
      const isCell = node.type.name === NODES.tableCell || node.type.name === NODES.tableHeader
      if (isCell && node.childCount === 0) positions.push(start + 1 + position + 1)
      return !isCell
    })
  })
  return positions
}

/** A row and a column that were added concurrently lack their common cell. Table commands need it. */
export function addMissingCells(view: EditorView): void {
  const repair = isInTable(view.state) && fixTables(view.state)
  if (repair) view.dispatch(repair)
}

/**
 * Adds a paragraph to locally created cells, since the schema requires none (shared/text/schema.ts, invariant 2).
 * Remote changes are not normalised (RULES T3).
 */
export const WritableCells = Extension.create({
  name: 'writableCells',
  priority: 101,
  addKeyboardShortcuts() {
    const { editor } = this
    // In two transactions, because the cursor can enter the new row only once it has its paragraphs.
    return {
      Tab: () => {
        addMissingCells(editor.view)
        return (
          editor.commands.goToNextCell() || (editor.commands.addRowAfter() && editor.commands.goToNextCell())
        )
      },
    }
  },
  addProseMirrorPlugins() {
    return [
      new Plugin({
        props: { handleKeyDown: addMissingCells, handlePaste: addMissingCells },
        appendTransaction: (transactions, _before, { doc, schema, tr }) => {
          if (!transactions.some(isLocalEdit)) return null
          const line = schema.nodes[NODES.paragraph]?.create()
          if (line === undefined) return null
          for (const at of emptyCells(doc).toReversed()) tr.insert(at, line)
          return tr.docChanged ? tr : null
        },
      }),
    ]
  },
})

const exceptTables =
  (select: typeof selectNodeBackward): Command =>
  ({ state, tr, dispatch }) => {
    const before = tr.selection
    const isHandled = select(state, dispatch)
    const after = tr.selection
    if (after instanceof NodeSelection && after.node.type.name === NODES.table) tr.setSelection(before)
    return isHandled
  }

/** Backspace and Delete stop at a table, as in Word. By default one press selects it and the next deletes it. */
export const TableEdges = Extension.create({
  name: 'tableEdges',
  addCommands: () => ({
    selectNodeBackward: () => exceptTables(selectNodeBackward),
    selectNodeForward: () => exceptTables(selectNodeForward),
  }),
})

/** A cell that may be empty and have any `colwidth`: the binding deletes an invalid node for everyone. */
export const lenientCell = <Options>(cell: NodeType<Options>): NodeType<Options> =>
  cell.extend({
    content: 'block*',
    addAttributes() {
      const inherited: Attributes = this.parent?.() ?? {}
      return { ...inherited, colwidth: { ...inherited['colwidth'], validate: undefined } }
    },
  })

/** Keeps a column's role and widths with its cells. */
export const ColumnAttributes = Extension.create({
  name: 'columnAttributes',
  addGlobalAttributes: () => [
    {
      types: [NODES.tableHeader, NODES.tableCell],
      attributes: {
        columnRole: {
          default: null,
          parseHTML: (element) => parseColumnRole(element.getAttribute('data-column-role')) ?? null,
          renderHTML: ({ columnRole }: Record<string, unknown>) => ({
            'data-column-role': parseColumnRole(columnRole),
          }),
        },
        row: {
          default: null,
          parseHTML: (element) => rowField(element.dataset['row']).row ?? null,
          renderHTML: ({ row }: Record<string, unknown>) => ({ 'data-row': rowField(row).row }),
        },
        widths: {
          default: null,
          parseHTML: (element) => widthsField(element.dataset['widths']).widths?.join() ?? null,
          renderHTML: ({ widths }: Record<string, unknown>) => ({
            'data-widths': widthsField(widths).widths?.join(),
          }),
        },
      },
    },
  ],
})
