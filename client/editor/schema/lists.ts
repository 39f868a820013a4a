import { InputRule, type Node as NodeType } from '@tiptap/core'
import type { ResolvedPos } from '@tiptap/pm/model'
import { NODES } from '#shared/text/schema.ts'

/** Whether typing may turn the line into a list or heading. A list item needs its first line as it is. */
export const isConvertible = ($from: ResolvedPos): boolean =>
  $from.parent.type.name === NODES.paragraph &&
  !($from.node(-1).type.name === NODES.listItem && $from.index(-1) === 0)

/** List input rules apply only in cells and lists. Elsewhere, the reader decides what `1. ` or `- ` starts. */
const whenNested = (rules: readonly InputRule[]): InputRule[] =>
  rules.map(
    (rule) =>
      new InputRule({
        find: rule.find,
        handler: (props) => {
          const { $from } = props.state.selection
          return $from.depth > 1 && isConvertible($from) ? rule.handler(props) : null
        },
      }),
  )

/** No node has `+` content (shared/text/schema.ts, invariant 2). */
export const planList = <Options>(list: NodeType<Options>): NodeType<Options> =>
  list.extend({
    content: 'listItem*',
    addInputRules() {
      return whenNested(this.parent?.() ?? [])
    },
  })
