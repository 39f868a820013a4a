import { useEffect, useRef, useState } from 'react'
import type * as Y from 'yjs'
import { openWarnings } from '#shared/documents/polish/check.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { type FactWarning, placeOfWarning, settleWarning } from '#shared/text/factWarnings.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { useMessages } from '../../i18n/messages.ts'
import { watchDoc } from '../../lib/watchDoc.ts'
import { useMe } from '../../ui/useMe.ts'
import { polishWords } from './messages.ts'
import { WarningList } from './WarningList.tsx'

export type OpenWarningsProps = { doc: Y.Doc; onGo: (block: BlockId) => void }

/** The text is read again after this long without an edit. */
const PAUSE_MS = 500

/** The warnings of a pasted version that are neither corrected nor settled. */
export default function OpenWarnings({ doc, onGo }: OpenWarningsProps) {
  const words = useMessages(polishWords)
  const isChair = useMe().role === 'chair'
  const section = useRef<HTMLElement>(null)
  const [warnings, setWarnings] = useState(() => openWarnings(doc))
  useEffect(() => watchDoc(doc, PAUSE_MS, () => setWarnings(openWarnings(doc)), 'debounce'), [doc])
  if (warnings.length === 0) return null

  const show = (warning: FactWarning): void => {
    const place = placeOfWarning(warning, blocksOfDoc(doc).blocks)
    if (place) onGo(place.block)
  }
  const settle = (warning: FactWarning): void => {
    settleWarning(doc, warning)
    setWarnings(openWarnings(doc))
    // The pressed button is gone.
    section.current?.focus()
  }
  return (
    <section ref={section} className="stack compact polish-note" aria-label={words.facts} tabIndex={-1}>
      <WarningList warnings={warnings} onShow={show} onSettle={isChair ? settle : undefined} />
      <p className="hint">{words.chairSettles}</p>
    </section>
  )
}
