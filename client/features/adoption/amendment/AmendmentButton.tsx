import { useEffect, useState } from 'react'
import type * as Y from 'yjs'
import type { PlanId } from '#shared/plan/ids.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { amendmentWords } from '../messages/amendment.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { watchDoc } from '../../../lib/watchDoc.ts'
import { Button } from '../../../ui/Button.tsx'
import { FormDialog } from '../../../ui/Dialog.tsx'
import { PageLink } from '../../../ui/PageLink.tsx'
import { AmendmentRedline } from './AmendmentRedline.tsx'

const DEBOUNCE_MS = 500

type Props = { original: PlanId; doc: Y.Doc }

function LiveRedline({ original, doc }: Props) {
  const [amended, setAmended] = useState(() => renderPlan(doc))
  useEffect(() => watchDoc(doc, DEBOUNCE_MS, () => setAmended(renderPlan(doc)), 'debounce'), [doc])
  return <AmendmentRedline original={original} amended={amended} />
}

/** On an amendment: opens what it changes, with the way to the original. */
export function AmendmentButton({ original, doc }: Props) {
  const words = useMessages(amendmentWords)
  const [isOpen, setIsOpen] = useState(false)
  return (
    <>
      <Button variant="quiet" aria-haspopup="dialog" onClick={() => setIsOpen(true)}>
        {words.redline}
      </Button>
      {isOpen && (
        <FormDialog title={words.redline} wide onClose={() => setIsOpen(false)}>
          <p>
            {words.isAmendment} <PageLink to={`/plan/${original}`}>{words.original}</PageLink>
          </p>
          <LiveRedline original={original} doc={doc} />
        </FormDialog>
      )}
    </>
  )
}
