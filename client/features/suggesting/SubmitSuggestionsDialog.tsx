import { useMemo } from 'react'
import { draftEvents, isOversized } from '#shared/documents/review/draft.ts'
import { exceedsEventSize } from '#shared/documents/review/suggest.ts'
import { MAX_SUGGESTED_LENGTH } from '#shared/plan/validation/limits.ts'
import type { ThreadAudience } from '#shared/record/roles.ts'
import { suggestedText } from '#shared/record/threads.ts'
import { textOf } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { useMessages } from '../../i18n/messages.ts'
import { waitUntil } from '../../lib/waitUntil.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { proposeRevision } from '../../sync/record/proposeRevision.ts'
import { useStage } from '../../sync/session/useStage.ts'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { FormDialog } from '../../ui/Dialog.tsx'
import { AudienceChoice } from '../../ui/ThreadAudience.tsx'
import { useMe } from '../../ui/useMe.ts'
import { SuggestedChange } from '../comments/SuggestedChange.tsx'
import { moveWords } from '../move/messages.ts'
import { suggestingWords } from './messages.ts'
import type { PrivateCopy } from './privateCopy.ts'

const STORE_MS = 5_000

type Props = {
  session: PlanSession
  copy: PrivateCopy
  maySuggest: boolean
  audience: ThreadAudience
  onAudience: (audience: ThreadAudience) => void
  onSubmitted: () => void
  onDiscarded: () => void
  onClose: () => void
}

/** Lists the suggestions that the private copy makes, and submits them. When that is too late, they can be copied. */
export function SubmitSuggestionsDialog(props: Props) {
  const { session, copy, maySuggest, audience, onSubmitted, onDiscarded, onClose } = props
  const words = useMessages(suggestingWords)
  const move = useMessages(moveWords)
  const { user, role, movingTo } = useMe()
  const whatHappens = movingTo === undefined ? words.submitBody : move.note
  const { doc, journal } = session
  const { stage } = useStage(session)
  const isTooLong = useMemo(() => isOversized(copy), [copy])
  const events = useMemo(
    () => (isTooLong ? [] : draftEvents(copy, doc, journal.state.get(), user.id)),
    [copy, doc, journal, user.id, isTooLong],
  )
  const texts = events.map(({ body }) => suggestedText(body) ?? { before: '', after: '' })
  const copied = (
    isTooLong
      ? readTree(copy.doc).body.map(textOf)
      : texts.map(({ before, after }) => `“${before}” → “${after}”`)
  ).join('\n')
  const isBlocked = isTooLong || events.some(exceedsEventSize)
  const submit = async (): Promise<void> => {
    proposeRevision(journal, events, audience)
    // The copy is the only other place that has them.
    if (await waitUntil([journal.stored], journal.stored.get, STORE_MS)) await copy.discard()
    onSubmitted()
  }
  const isReady = maySuggest && events.length > 0
  return (
    <FormDialog
      help="comments"
      title={isReady ? words.submitTitle(events.length) : words.changes}
      onClose={onClose}
      {...(isReady && { action: { label: words.submit, run: submit, disabled: isBlocked } })}
    >
      <div className="stack compact">
        {events.length === 0 && !isTooLong ? (
          <p>{words.none}</p>
        ) : (
          <p className="soft">{maySuggest ? whatHappens : words.closed}</p>
        )}
        {isReady && <AudienceChoice role={role} stage={stage} value={audience} onChange={props.onAudience} />}
        {isBlocked && (
          <p className="warning-note">{isTooLong ? words.tooLong(MAX_SUGGESTED_LENGTH) : words.tooLarge}</p>
        )}
        <ol className="suggesting-list">
          {events.map(({ id, body }) => (
            <li key={id}>
              <SuggestedChange doc={doc} suggested={body} />
              {body.fromDraft?.contested && <span className="panel-chip tone-warn">{words.contested}</span>}
            </li>
          ))}
        </ol>
        <div className="row">
          {copied !== '' && <CopyButton small text={copied} />}
          <ConfirmButton
            variant="quiet"
            small
            action={words.discard}
            title={words.discardTitle}
            body={words.discardBody}
            onConfirm={() => copy.discard().then(onDiscarded)}
          />
        </div>
      </div>
    </FormDialog>
  )
}
