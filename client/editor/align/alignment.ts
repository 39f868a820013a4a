import { TextAlign } from '@tiptap/extension-text-align'
import { type EditorState, Plugin } from '@tiptap/pm/state'
import { Decoration, DecorationSet } from '@tiptap/pm/view'
import { htmlAlign } from '../../../shared/inputs/html/element.ts'
import { type Align, parseAlign } from '../../../shared/plan/align.ts'
import type { Block } from '../../../shared/plan/block.ts'
import { signatureIndexes } from '../../../shared/reading/front/signature.ts'
import { NODES, TEXT_BLOCKS } from '../../../shared/text/schema.ts'
import { typedPlanOf } from '../readings/typedPlan.ts'

const cache = new WeakMap<readonly Block[], DecorationSet>()

/** The signature is aligned by a decoration, so existing plans get it without being written to. */
function signatureDecorations(state: EditorState): DecorationSet {
  const blocks = typedPlanOf(state)?.blocks ?? []
  const cached = cache.get(blocks)
  if (cached !== undefined) return cached
  const ids = new Set<unknown>([...signatureIndexes(blocks)].map((index) => blocks[index]?.id))
  const decorations: Decoration[] = []
  if (ids.size > 0)
    state.doc.forEach((node, position) => {
      if (ids.has(node.attrs['id']))
        decorations.push(Decoration.node(position, position + node.nodeSize, { class: 'signature' }))
    })
  const set = DecorationSet.create(state.doc, decorations)
  cache.set(blocks, set)
  return set
}

/** The alignment of the block at the cursor, whether set or automatic. */
export function currentAlign(state: EditorState): Align {
  const { parent, pos, nodeAfter } = state.selection.$from
  if (nodeAfter?.type.name === NODES.image) return parseAlign(nodeAfter.attrs['textAlign']) ?? 'center'
  const own = parseAlign(parent.attrs['textAlign'])
  if (own !== null) return own
  if (parent.attrs['level'] === 0) return 'center'
  return signatureDecorations(state).find(pos, pos).length > 0 ? 'right' : 'left'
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
  addProseMirrorPlugins: () => [new Plugin({ props: { decorations: signatureDecorations } })],
}).configure({ types: [...TEXT_BLOCKS, NODES.image] })
