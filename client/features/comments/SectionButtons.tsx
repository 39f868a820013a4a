import type { Editor } from '@tiptap/core'
import { MessageSquarePlus } from 'lucide-react'
import { useMemo, useRef, useSyncExternalStore } from 'react'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Thread } from '#shared/record/threads.ts'
import type { ResolvedAnchor } from '#shared/text/anchors.ts'
import { beginOnSection } from '../../editor/comments/beginComment.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { planStoreOf, usePlanSelector } from '../../editor/readings/planStore.ts'
import { useMessages } from '../../i18n/messages.ts'
import { commentWords } from './messages.ts'
import { sortThreads } from './sortThreads.ts'
import { type Group, groupAt, groupsOf, type TypedText } from './threadGroups.ts'
import { useHeadingPositions } from './useHeadingPositions.ts'
import './sectionButtons.css'

/** `key` is a heading's block, or the key of a month. */
type Heading = { key: string; group: Group; open: Thread[] }

/** The headings with their open threads. The title has those that are in no section. */
function headingsOf(
  text: TypedText,
  threads: readonly Thread[],
  places: ReadonlyMap<string, ResolvedAnchor>,
): Heading[] {
  const { whole, title, sections } = groupsOf(text)
  const open = Map.groupBy(
    threads.filter(({ resolved }) => !resolved),
    ({ id }) => groupAt(text, places.get(id))?.key,
  )
  return [
    ...(whole && title ? [{ key: title, group: whole }] : []),
    ...sections.map((group) => ({ key: group.key, group })),
  ].map((one) => ({ ...one, open: open.get(one.group.key) ?? [] }))
}

type SectionButtonsProps = {
  editor: Editor
  commenting: Commenting
  /** Otherwise only the counts are shown. */
  mayBegin: boolean
}

/** Each heading's count and comment button. They lie over the sheet, so that typing, copying and exports never meet them. */
export function SectionButtons({ editor, commenting, mayBegin }: SectionButtonsProps) {
  const words = useMessages(commentWords)
  const { journal } = commenting
  const layer = useRef<HTMLDivElement>(null)
  const threads = useSyncExternalStore(journal.threads.subscribe, journal.threads.get)
  const places = useSyncExternalStore(commenting.places.subscribe, commenting.places.get)
  const headingsIn = useMemo(
    () => memoizeWeak((text: TypedText) => headingsOf(text, threads, places)),
    [threads, places],
  )
  // The plan is new after each word; its headings rarely are.
  usePlanSelector(editor, (typed) =>
    JSON.stringify(headingsIn(typed).map(({ key, group, open }) => [key, group, open.length])),
  )
  const typed = planStoreOf(editor).get()
  const headings = (typed ? headingsIn(typed) : []).filter(({ open }) => mayBegin || open.length > 0)
  // A month's heading is a new element when its words change.
  useHeadingPositions(
    editor,
    layer,
    headings.map(({ key, group }) => (group.kind === 'month' ? key + group.heading : key)).join(),
  )
  const openFirst = (open: readonly Thread[]): void => {
    const [first] = sortThreads(open, places).anchored
    if (first !== undefined) commenting.open(first.id)
  }
  return (
    <div ref={layer} className="section-buttons">
      {headings.map(({ key, group, open }) => {
        const name = group.kind === 'whole' ? words.whole : group.heading
        return (
          <div key={key} data-heading={key}>
            {open.length > 0 && (
              <button
                type="button"
                className="section-button"
                aria-label={words.commentsOn(name, open.length)}
                title={words.list}
                onClick={() => openFirst(open)}
              >
                <span className="section-count">{open.length}</span>
              </button>
            )}
            {mayBegin && (
              <button
                type="button"
                className="section-button"
                aria-label={words.commentOn(name)}
                title={words.begin}
                onClick={() => beginOnSection(commenting, group)}
              >
                <MessageSquarePlus size={18} aria-hidden />
              </button>
            )}
          </div>
        )
      })}
    </div>
  )
}
