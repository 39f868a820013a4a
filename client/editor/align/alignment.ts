import { TextAlign } from '@tiptap/extension-text-align'
import type { EditorState } from '@tiptap/pm/state'
import { type Align, parseAlign } from '#shared/plan/blocks/align.ts'
import { htmlAlign } from '#shared/reading/inputs/html/element.ts'
import { NODES, TEXT_BLOCKS } from '#shared/text/schema.ts'
import { signatureIds } from '../readings/blockDecorations.ts'
import { shownPlanOf } from '../readings/typedPlan.ts'

/** The alignment of the block at the cursor, whether set or automatic. */
export function currentAlign(state: EditorState): Align {
  const { parent, nodeAfter } = state.selection.$from
  if (nodeAfter?.type.name === NODES.image) return parseAlign(nodeAfter.attrs['textAlign']) ?? 'center'
  const own = parseAlign(parent.attrs['textAlign'])
  if (own !== null) return own
  if (parent.attrs['level'] === 0) return 'center'
  return signatureIds(shownPlanOf(state)?.blocks ?? [])?.has(parent.attrs['id']) ? 'right' : 'left'
}

export const Alignment = TextAlign.extend({
  addGlobalAttributes: () => [
    {
      types: [...TEXT_BLOCKS],
      attributes: {
        textAlign: {
          default: null,
          parseHTML: htmlAlign,
          // Any client can store any value, so it is validated before it becomes CSS.
          renderHTML: ({ textAlign }: Record<string, unknown>) => {
            const align = parseAlign(textAlign)
            return align === null ? {} : { style: `text-align: ${align}`, 'data-align': align }
          },
        },
      },
    },
  ],
}).configure({ types: [...TEXT_BLOCKS, NODES.image] })
