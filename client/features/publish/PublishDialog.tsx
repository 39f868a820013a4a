import { useId, useRef } from 'react'
import type { Round } from '#shared/record/adoption/rounds.ts'
import { publishingApi } from '#shared/wire/routes/publishing.ts'
import { call } from '../../api/call.ts'
import { useMessages } from '../../i18n/messages.ts'
import { joinWords } from '../../lib/joinWords.ts'
import { navigate } from '../../lib/router.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { LinkCard } from '../../ui/LinkCard.tsx'
import { LocalOnlyNote } from '../../ui/LocalOnlyNote.tsx'
import { useDraft } from '../../ui/useDraft.ts'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { publicityWords } from './messages.ts'
import { Objections } from './Objections.tsx'
import { PeriodForm } from './PeriodForm.tsx'
import { usePublicity } from './usePublicity.ts'

type DialogProps = { session: PlanSession; round: Round; onClose: () => void }

export default function PublishDialog({ session: { plan, journal }, round, ...props }: DialogProps) {
  const me = useMe()
  const words = useMessages(publicityWords)
  const { page, objections, status } = usePublicity(journal)
  const address = useServerData(page && `publication ${page.id}`, () =>
    call(publishingApi.address, { params: { plan } }),
  )
  const url = address.data?.url
  const statusLine = useRef<HTMLParagraphElement>(null)
  const isChair = me.role === 'chair'
  const formId = useId()
  const saved = page?.contact || journal.state.get().meeting.contact || me.user.name
  const contact = useDraft(journal, {
    name: 'publicity contact',
    label: words.contact,
    initial: saved,
    words: joinWords,
    basis: () => saved,
  })
  const onClose = contact.closing(props.onClose)
  const form = (
    <PeriodForm id={formId} contact={contact} journal={journal} page={page} days={round.rule.publicityDays} />
  )
  return (
    <Dialog
      help="publishing"
      dismissible={false}
      title={words.title}
      isDone={page !== null}
      action={
        isChair &&
        (page === null ? (
          <Button key="publish" type="submit" form={formId} variant="primary">
            {words.publish}
          </Button>
        ) : (
          <Button
            variant="primary"
            onClick={() => {
              onClose()
              navigate(`/plan/${plan}/materials`, { state: 'download' })
            }}
          >
            {words.papers}
          </Button>
        ))
      }
      onClose={onClose}
    >
      <p ref={statusLine} tabIndex={-1} role="status">
        {status}
      </p>
      {isChair && page === null && (
        <>
          <p className="soft">{words.audience}</p>
          {form}
        </>
      )}
      <ErrorNote error={address.error} />
      {url && (
        <>
          {isChair && (
            <LinkCard
              link={url}
              title={words.link}
              note={words.audience}
              label={words.link}
              qr={words.qr}
              variant="secondary"
            />
          )}
          {isChair && <LocalOnlyNote>{words.localOnly}</LocalOnlyNote>}
          <div className="row spaced gap-4">
            <a href={url} target="_blank" rel="noreferrer">
              {words.view}
            </a>
            {isChair && (
              <ConfirmButton
                variant="quiet"
                action={words.unpublish}
                title={words.unpublish}
                body={words.unpublishBody}
                focusAfter={statusLine}
                onConfirm={() => journal.submit({ kind: 'unpublished' })}
              />
            )}
          </div>
        </>
      )}
      {isChair && page !== null && (
        <details>
          <summary>{words.extend}</summary>
          {form}
        </details>
      )}
      {(page !== null || objections.size > 0) && <Objections journal={journal} />}
    </Dialog>
  )
}
