import { ChevronDown, ChevronLeft, ChevronRight, Maximize, X } from 'lucide-react'
import { type ReactNode, useEffect, useMemo } from 'react'
import { blocksToHtml } from '#shared/documents/export/html.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { useImageSources } from '../../ui/files/useImageSources.ts'
import { meetingWords } from './messages.ts'
import type { MeetingPaging } from './usePaging.ts'
import type { Shown } from './useSections.ts'

export type Frame = { meeting: string; onClose: () => void }
type Props = Frame & {
  shown: Shown | undefined
  paging: MeetingPaging
  isAdopted?: boolean
  /** Stands in for a text that cannot be shown. */
  children?: ReactNode
}

function toggleFullScreen(): void {
  // The whole page, because dialogs open outside this element.
  const change = document.fullscreenElement
    ? document.exitFullscreen()
    : document.documentElement.requestFullscreen()
  change.catch((cause: unknown) => console.warn('full screen:', cause))
}

/** One section in large type, with its caption and the paging controls. */
export function Slides({ meeting, shown, paging, isAdopted = false, onClose, children }: Props) {
  const words = useMessages(meetingWords)
  const { index, scroller, hasMore, measure, turn } = paging
  const blocks = shown?.sections[index]?.blocks
  // The export's writer escapes all text.
  const text = useMemo(() => blocksToHtml(blocks ?? []), [blocks])
  const html = useMemo(() => ({ __html: text }), [text])
  const loadImages = useImageSources(text)
  useEffect(() => scroller.current?.focus(), [scroller])
  const title = shown?.title && (isAdopted ? shown.title : meetingWords[shown.lang].draft(shown.title))
  // Afterwards the space bar turns the page, and does not press the button again.
  const tool = (label: string, icon: ReactNode, run: () => void) => (
    <Button
      variant="icon"
      aria-label={label}
      title={label}
      onClick={({ detail }) => {
        if (detail > 0) scroller.current?.focus()
        run()
      }}
    >
      {icon}
    </Button>
  )
  return (
    <div className="slides">
      <p className="soft truncate slides-caption">{[meeting, title].filter(Boolean).join(' · ')}</p>
      <section
        ref={scroller}
        className="slide"
        tabIndex={0}
        aria-label={words.text}
        onScroll={measure}
        onLoad={measure}
      >
        {children}
        {blocks?.length === 0 && <p className="soft">{words.empty}</p>}
        <article ref={loadImages} lang={shown?.lang} dangerouslySetInnerHTML={html} />
      </section>
      <div className="row nowrap gap-1 soft">
        {tool(words.previous, <ChevronLeft aria-hidden />, () => turn(-1))}
        <span role="status">{shown && `${index + 1} / ${shown.sections.length}`}</span>
        {tool(words.next, <ChevronRight aria-hidden />, () => turn(1))}
        <span className="grow truncate">
          {hasMore ? (
            <span className="slides-more">
              <ChevronDown size={18} aria-hidden /> {words.more}
            </span>
          ) : (
            index === 0 && <span className="small slides-keys">{words.keys}</span>
          )}
        </span>
        {document.fullscreenEnabled &&
          tool(words.fullScreen, <Maximize size={20} aria-hidden />, toggleFullScreen)}
        {tool(words.leave, <X aria-hidden />, onClose)}
      </div>
    </div>
  )
}
