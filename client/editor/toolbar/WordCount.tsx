import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type { EditorState } from '@tiptap/pm/state'
import { useLayoutEffect, useRef } from 'react'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { BlockLabel } from '#shared/plan/numbering/numbering.ts'
import { countWords } from '#shared/text/wordCount.ts'
import { useMessages } from '../../i18n/messages.ts'
import { toolbarWords } from '../messages/toolbar.ts'
import { shownPlanOf } from '../readings/typedPlan.ts'

/** For a selection, which is counted from scratch. */
const THROTTLE_MS = 400

const countNode = memoizeWeak((node: Node): number =>
  node.isTextblock
    ? countWords(node.textBetween(0, node.content.size, ' ', ' '))
    : node.children.reduce((total, child) => total + countNode(child), 0),
)
const countLabels = memoizeWeak((labels: readonly BlockLabel[]): number =>
  countWords(labels.map(({ monthHeading, number }) => `${monthHeading} ${number}`).join(' ')),
)

/** Includes automatic numbers and month headings, as an export does. */
const countTotal = (state: EditorState): number =>
  countNode(state.doc) + countLabels(shownPlanOf(state)?.labels ?? [])

const countSelected = ({ doc, selection }: EditorState): number =>
  countWords(
    selection.ranges.map(({ $from, $to }) => doc.textBetween($from.pos, $to.pos, ' ', ' ')).join(' '),
  )

/** Writes its number without React and in the key's own frame: a commit and a frame more cost as much as the key. */
export function WordCount({ editor }: { editor: Editor }) {
  const { wordCount } = useMessages(toolbarWords)
  const element = useRef<HTMLSpanElement>(null)
  useLayoutEffect(() => {
    const label = document.createTextNode('')
    let timer: ReturnType<typeof setTimeout> | undefined
    const show = (): void => {
      clearTimeout(timer)
      timer = undefined
      const [selected, total] = [countSelected(editor.state), countTotal(editor.state)]
      const text = wordCount(selected > 0 ? `${selected}/${total}` : `${total}`)
      if (label.data !== text) label.data = text
    }
    const update = (): void => {
      if (editor.state.selection.empty) show()
      else timer ??= setTimeout(show, THROTTLE_MS)
    }
    show()
    element.current?.replaceChildren(label)
    editor.on('transaction', update)
    return () => {
      clearTimeout(timer)
      editor.off('transaction', update)
    }
  }, [editor, wordCount])
  return <span ref={element} className="word-count" />
}
