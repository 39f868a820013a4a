import { type Command, Extension } from '@tiptap/core'
import { INDENT_EM, MAX_INDENT, parseIndent } from '#shared/plan/blocks/layout.ts'
import { NODES, TEXT_BLOCKS } from '#shared/text/schema.ts'
import { selectedBlocks } from '../commands/selectedBlocks.ts'

/** Indents or outdents the selected blocks. List items change their nesting instead. */
export const changeIndent =
  (step: 1 | -1): Command =>
  ({ tr, commands, editor }) => {
    if (editor.isActive(NODES.listItem))
      return step > 0 ? commands.sinkListItem(NODES.listItem) : commands.liftListItem(NODES.listItem)
    for (const { node, pos } of selectedBlocks(tr)) {
      const level = parseIndent(node.attrs['indent']) + step
      if (level >= 0 && level <= MAX_INDENT) tr.setNodeAttribute(pos, 'indent', level || null)
    }
    return tr.docChanged
  }

export const Indent = Extension.create({
  name: 'indent',
  addGlobalAttributes: () => [
    {
      types: [...TEXT_BLOCKS],
      attributes: {
        indent: {
          default: null,
          parseHTML: (element) => parseIndent(Number(element.dataset['indent'])) || null,
          renderHTML: ({ indent }: Record<string, unknown>) => {
            const level = parseIndent(indent)
            return level === 0 ? {} : { style: `margin-left: ${level * INDENT_EM}em`, 'data-indent': level }
          },
        },
      },
    },
  ],
  addKeyboardShortcuts() {
    const { editor } = this
    // Handled even at the limits, so that focus stays in the text. Tables and lists see Tab first.
    const onTab = (step: 1 | -1) => (): boolean => {
      if (!editor.isActive(NODES.table)) editor.commands.command(changeIndent(step))
      return true
    }
    return {
      Tab: onTab(1),
      'Shift-Tab': onTab(-1),
      Backspace: () => {
        const { empty, $from } = editor.state.selection
        const isAtIndent = empty && $from.parentOffset === 0 && parseIndent($from.parent.attrs['indent']) > 0
        return isAtIndent && editor.commands.command(changeIndent(-1))
      },
    }
  },
})
