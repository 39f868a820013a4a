import { Extension } from '@tiptap/core'
import { parseColumnRole } from '#shared/plan/blocks/block.ts'
import { NODES } from '#shared/text/schema.ts'

/** Keeps the column roles chosen on import with a table's header cells. */
export const ColumnRoles = Extension.create({
  name: 'columnRoles',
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
      },
    },
  ],
})
