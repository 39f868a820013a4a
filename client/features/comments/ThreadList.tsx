import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import type { BlockId } from '#shared/plan/ids.ts'
import { isNewCommentKey } from '../../editor/comments/newComments.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { usePlanLang } from '../../ui/planLang.ts'
import { commentWords } from './messages.ts'
import type { Group } from './threadGroups.ts'

const PAGE_SIZE = 30
/** Cards rendered on either side of the one in view, at least. */
const OVERSCAN = 8

/** A thread's card, or the form of a new comment. */
export type ThreadListRow = { id: string; group: Group | undefined; content: ReactNode }

type ThreadListProps = {
  label: string
  rows: readonly ThreadListRow[]
  active: string | null
  /** The active row is brought into view when this changes. */
  focusRequest: number
  /** Without it, the headings are plain text. */
  onGo: ((block: BlockId) => void) | undefined
}

function GroupHeading({ group, onGo }: { group: Group } & Pick<ThreadListProps, 'onGo'>) {
  const words = useMessages(commentWords)
  const lang = usePlanLang()
  const { kind, block, heading } = group
  const name =
    kind === 'section' || kind === 'month' ? <span lang={lang}>{heading || '…'}</span> : words[kind]
  return (
    <h3 className="thread-group">
      {onGo ? (
        <Button variant="bare" className="clamp" onClick={() => onGo(block)}>
          {name}
        </Button>
      ) : (
        name
      )}
    </h3>
  )
}

/**
 * Renders a window of the rows, so that thousands cost no more than thirty. All groups share one list: a row that
 * changes its group keeps its element, and so the focus.
 */
export function ThreadList({ label, rows, active, focusRequest, onGo }: ThreadListProps) {
  const words = useMessages(commentWords)
  const list = useRef<HTMLUListElement>(null)
  const [range, setRange] = useState({ from: 0, to: PAGE_SIZE })
  // Stays mounted when new comments shift the window.
  const [focused, setFocused] = useState<string | null>(null)
  const from = Math.max(0, Math.min(range.from, rows.length - PAGE_SIZE))
  const to = Math.min(range.to, rows.length)
  const index = rows.findIndex(({ id }) => id === active)

  const reveal = useEffectEvent((): void => {
    // No card moves while the user writes in one.
    if (list.current?.closest('.plan-panel')?.querySelector('.thread textarea:focus')) return
    const start = Math.max(0, index - OVERSCAN)
    if (index < from || Math.min(index + OVERSCAN, rows.length) > to)
      flushSync(() => setRange({ from: start, to: start + PAGE_SIZE }))
    // The section's threads show below the form.
    list.current
      ?.querySelector(`[data-id="${active}"]`)
      ?.scrollIntoView({ block: isNewCommentKey(active) ? 'start' : 'nearest' })
  })
  const request =
    index < 0 ? null : [focusRequest, active, isNewCommentKey(active) && rows[index]?.group?.order].join()
  useEffect(() => {
    if (request === null) return undefined
    const frame = requestAnimationFrame(() => reveal())
    return () => cancelAnimationFrame(frame)
  }, [request])

  const shown = rows.filter(
    ({ id }, at) => (at >= from && at < to) || id === focused || id === active || isNewCommentKey(id),
  )
  return (
    <>
      {from > 0 && (
        <Button small onClick={() => setRange({ from: from - PAGE_SIZE, to })}>
          {words.earlier(from)}
        </Button>
      )}
      <ul ref={list} className="list stack threads" aria-label={label}>
        {shown.map(({ id, group, content }, at) => (
          <li key={id} data-id={id} onFocus={() => setFocused(id)}>
            {group && group !== shown[at - 1]?.group && <GroupHeading group={group} onGo={onGo} />}
            {content}
          </li>
        ))}
      </ul>
      {to < rows.length && (
        <Button small onClick={() => setRange({ from, to: to + PAGE_SIZE })}>
          {words.later(rows.length - to)}
        </Button>
      )}
    </>
  )
}
