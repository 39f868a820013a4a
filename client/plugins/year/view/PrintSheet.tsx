import { type ReactNode, useRef, useState } from 'react'
import { createPortal, flushSync } from 'react-dom'
import type { YearLayout } from '#shared/plugins/year/view/layout.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { useListener } from '../../../lib/useListener.ts'
import { yearWords } from './messages.ts'
import type { Display } from './EntryList.tsx'
import { YearGrid } from './YearGrid.tsx'

/** Not in year.css, which stays loaded when other pages print. */
const PRINT_CSS = `@page { size: A4; margin: 12mm; }
@media print { body { background: none; } body > :not(.year-sheet) { display: none !important; } }`

/** Of 12 pt. A transform, because browsers may enforce a minimum font size. */
const SCALES = [0.9, 0.8, 0.72, 0.65, 0.6, 0.55, 0.5]
/** Entries per list, once the whole plan does not fit. */
const LIMITS = [32, 20, 12, 8, 6, 5, 4, 3, 2, 1]

type Props = { title: string; subtitle: string; layout: YearLayout; display: Display }

/** The printed year. Just before printing, it is scaled and if necessary abridged until it fits one page. */
export function PrintSheet({ title, subtitle, layout, display }: Props) {
  const words = useMessages(yearWords)
  const sheetRef = useRef<HTMLDivElement>(null)
  // Kept after printing: mobile browsers fire afterprint before they have laid out the page.
  const [content, setContent] = useState<ReactNode>(null)

  const render = (limit: number): void =>
    flushSync(() =>
      setContent(
        <div className={limit === Infinity ? undefined : 'year-abridged'}>
          <h1>{title}</h1>
          <p>{subtitle}</p>
          {limit !== Infinity && <p>{words.abridged}</p>}
          <YearGrid layout={layout} display={{ ...display, limit }} />
        </div>,
      ),
    )

  useListener(['beforeprint'], () => {
    const sheet = sheetRef.current
    if (sheet === null) return
    // The margin allows for lines that break differently on paper.
    const fill = (): number =>
      (1.03 * (sheet.lastElementChild?.getBoundingClientRect().height ?? 0)) / sheet.clientHeight
    const fitsAt = (scale: number): boolean => {
      sheet.style.setProperty('--scale', String(scale))
      return fill() <= 1
    }
    const minScale = Math.min(...SCALES)
    for (const limit of [Infinity, ...LIMITS]) {
      render(limit)
      if (fitsAt(minScale) && SCALES.some(fitsAt)) return
    }
    // A plan of several years can have too many rows even so.
    fitsAt(minScale / fill())
  })

  return createPortal(
    <div ref={sheetRef} className="year-sheet">
      <style>{PRINT_CSS}</style>
      {content}
    </div>,
    document.body,
  )
}
