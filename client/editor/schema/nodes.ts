import {
  type Attributes,
  commands,
  type Editor,
  Extension,
  InputRule,
  mergeAttributes,
  Node,
} from '@tiptap/core'
import { Heading } from '@tiptap/extension-heading'
import type { Block } from '#shared/plan/blocks/block.ts'
import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import { ATTRIBUTES, NODES } from '#shared/text/schema.ts'
import { labelledTextOf } from '../readings/typedPlan.ts'
import { chosenKindOf } from '#shared/plan/blocks/row.ts'
import { isConvertible } from './lists.ts'
import { stableNodeView } from './stableNodeView.ts'

/** The number to store, or null if it equals the automatic one. */
function numberOverride(editor: Editor, id: unknown, typed: string): string | null {
  const plan = labelledTextOf(editor.state)
  if (plan === undefined) return typed
  const blocks = plan.blocks.map((block): Block => (block.id === id ? { ...block, number: null } : block))
  const automatic = blockLabels(plan.front, blocks)[blocks.findIndex((block) => block.id === id)]
  return automatic?.number.trim() === typed.trim() ? null : typed
}

/** After Enter, the next goal or task has the months and the `row` of the one above, and no other attribute. */
const dataAttributes = (defaults: Readonly<Record<string, string | number | null>>): Attributes =>
  Object.fromEntries(
    Object.entries(defaults)
      .filter(([name]) => name !== 'id' && name !== 'level')
      .map(([name, value]) => [
        name,
        {
          default: value,
          keepOnSplit: name === 'months' || (name === 'row' && 'number' in defaults),
          parseHTML: (element: HTMLElement) => element.getAttribute(`data-${name.toLowerCase()}`) ?? value,
          renderHTML: (attributes: Record<string, unknown>) =>
            attributes[name] === value ? {} : { [`data-${name.toLowerCase()}`]: attributes[name] },
        },
      ]),
  )

const proseBlock = (name: 'goal' | 'monthlyItem') =>
  Node.create({
    name,
    group: 'block',
    content: 'inline*',
    defining: true,
    addAttributes: () => dataAttributes(ATTRIBUTES[name]),
    parseHTML: () => [{ tag: `p[data-block="${name}"]`, priority: 60 }],
    renderHTML: ({ HTMLAttributes }) => [
      'p',
      mergeAttributes(HTMLAttributes, { 'data-block': name, class: `block-${name}` }),
      0,
    ],
    addNodeView: () => stableNodeView,
    addInputRules() {
      const { editor } = this
      return [
        new InputRule({
          find: /^(?:\d{1,2}(?:[、．]|\.\s)|[（(]\d{1,2}[)）]|[①-⑳])$/u,
          handler: ({ state, range, match }) => {
            const $from = state.doc.resolve(range.from)
            // This renumbers an entry that has words. The number of a new line is read with the line.
            if ($from.parent.type !== this.type || range.to === $from.end()) return
            const number = numberOverride(editor, $from.parent.attrs['id'], match[0])
            state.tr.delete(range.from, range.to).setNodeAttribute($from.before(), 'number', number)
          },
        }),
      ]
    },
  })

export const GoalNode = proseBlock('goal')
export const MonthlyItemNode = proseBlock('monthlyItem')

export const NUMBER_SIGNS = /^#{1,5}\s$/u

/** The attributes of a heading that is typed as in Markdown, where one # is kept for the title. */
export const markdownHeading = (signs: string): { level: number; number: string } => ({
  level: Math.max(1, signs.trim().length - 1),
  number: '',
})

/** Level 0 is the title. Heading numbers are decorations. */
export const PlanHeading = Heading.extend({
  addAttributes() {
    return {
      ...this.parent?.(),
      ...dataAttributes(ATTRIBUTES.heading),
      level: { default: 1, rendered: false },
    }
  },
  parseHTML: () => [
    // A copied title must not come back as a numbered section.
    { tag: 'h1.level-0', attrs: { level: 0 } },
    ...[1, 2, 3, 4, 5, 6].map((tag) => ({
      tag: `h${tag}`,
      attrs: { level: Math.min(4, Math.max(1, tag - 1)) },
    })),
  ],
  renderHTML: ({ node, HTMLAttributes }) => {
    const level = Number(node.attrs['level'])
    return [`h${level + 1}`, mergeAttributes(HTMLAttributes, { class: `level-${level}` }), 0]
  },
  addInputRules() {
    return [
      new InputRule({
        find: NUMBER_SIGNS,
        handler: ({ state, range, match: [typed] }) => {
          const { $from } = state.selection
          if (!isConvertible($from)) return null
          state.tr.delete(range.from, range.to).setBlockType(range.from, range.from, this.type, {
            ...$from.parent.attrs,
            ...markdownHeading(typed),
          })
          return undefined
        },
      }),
    ]
  },
})

/** Attributes that would print a label twice, or count a corrected amount twice, if both halves had them. */
const FIRST_HALF_ONLY = /^(?:monthHeading$|number$|page$|fix)/u

/** The source characters around a paragraph (shared/plan/blocks/block.ts). */
export const SourceAttributes = Extension.create({
  name: 'sourceAttributes',
  addGlobalAttributes: () => [{ types: [NODES.paragraph], attributes: dataAttributes(ATTRIBUTES.paragraph) }],
  addCommands: () => ({
    // TipTap honours `keepOnSplit` only at the end of a block.
    splitBlock: (options) => (props) => {
      const { tr, dispatch } = props
      const { parent, parentOffset } = tr.selection.$from
      if (!commands.splitBlock(options)(props)) return false
      if (dispatch === undefined || !parent.isTextblock) return true
      const { $from } = tr.selection
      const above = $from.before() - (tr.doc.resolve($from.before()).nodeBefore?.nodeSize ?? 0)
      // Her choice of kind stays with her words, and is not an empty line's.
      for (const position of [above, $from.before()]) {
        const line = tr.doc.nodeAt(position)
        if (line?.childCount === 0 && chosenKindOf(line.attrs['row']))
          tr.setNodeAttribute(position, 'row', null)
      }
      if (parentOffset === 0) {
        // The new line above takes the page break with it.
        if (parent.attrs['page'])
          tr.setNodeAttribute($from.before(), 'page', null).setNodeAttribute(
            above,
            'page',
            parent.attrs['page'],
          )
        return true
      }
      for (const [name, value] of Object.entries($from.parent.attrs))
        if (value && FIRST_HALF_ONLY.test(name)) tr.setNodeAttribute($from.before(), name, null)
      return true
    },
  }),
})
