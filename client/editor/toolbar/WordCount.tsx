import type { Editor } from '@tiptap/core'
import type { EditorState } from '@tiptap/pm/state'
import { useEffect, useState } from 'react'
import type { Block } from '../../../shared/plan/block.ts'
import { blockLabels } from '../../../shared/plan/numbering.ts'
import { countWords } from '../../../shared/text/wordCount.ts'
import { useMessages } from '../../i18n/messages.ts'
import { toolbarWords } from '../messages/toolbar.ts'
import { typedPlanOf } from '../readings/typedPlan.ts'

const THROTTLE_MS = 400
const cache = new WeakMap<Block, number>()

/** The total includes automatic numbers and month headings, as an export does. */
function count(state: EditorState): { total: number; selected: number } {
  const typed = typedPlanOf(state)
  const labels = typed === undefined ? [] : blockLabels(typed.front, typed.blocks)
  let total = countWords(labels.map(({ monthHeading, number }) => `${monthHeading} ${number}`).join(' '))
  for (const block of typed?.blocks ?? []) {
    const own = cache.get(block) ?? countWords(block.text)
    cache.set(block, own)
    total += own
  }
  const texts = state.selection.ranges.map(({ $from, $to }) =>
    state.doc.textBetween($from.pos, $to.pos, ' ', ' '),
  )
  return { total, selected: countWords(texts.join(' ')) }
}

export function WordCount({ editor }: { editor: Editor }) {
  const words = useMessages(toolbarWords)
  const [{ total, selected }, setCounts] = useState(() => count(editor.state))
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    const schedule = (): void => {
      timer ??= setTimeout(() => {
        timer = undefined
        setCounts(count(editor.state))
      }, THROTTLE_MS)
    }
    schedule()
    editor.on('transaction', schedule)
    return () => {
      clearTimeout(timer)
      editor.off('transaction', schedule)
    }
  }, [editor])
  return (
    <span className="word-count">{words.wordCount(selected > 0 ? `${selected}/${total}` : `${total}`)}</span>
  )
}
