import {
  type ComponentProps,
  type RefCallback,
  useCallback,
  useId,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react'
import { rollOf } from '#shared/record/adoption/bodies.ts'
import { quorumFault } from '#shared/record/adoption/rule.ts'
import { freezeBlocker } from '#shared/record/rounds.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { accessApi } from '#shared/wire/routes/access.ts'
import { call } from '../../../api/call.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { refusals } from '../../../i18n/refusals.ts'
import { today } from '../../../lib/dates.ts'
import { FormDialog } from '../../../ui/Dialog.tsx'
import { Checkbox } from '../../../ui/Field.tsx'
import { useMe } from '../../../ui/useMe.ts'
import { useServerData } from '../../../ui/useServerData.ts'
import { LastLook } from '../../lastLook/LastLook.tsx'
import type { LastLookFindings } from '../../lastLook/LastLookList.tsx'
import { stageWords } from '../../stage/messages.ts'
import { Consequence } from '../Arithmetic.tsx'
import { useMeetingNames } from '../details/fields.tsx'
import { voteFormWords } from '../messages/voteForm.ts'
import { sendStep } from '../sendStep.ts'
import { previewResult } from '../tallyDraft.ts'
import { eventOfDraft, type MotionDraft } from './motionDraft.ts'
import { MotionFolds, MotionQuestions } from './MotionFields.tsx'
import { RollNotes } from './RollNotes.tsx'
import { RosterClaims } from './RosterClaims.tsx'
import { useMotionDraft } from './useMotionDraft.ts'
import type { Prefill } from './usePrefill.ts'
import { useSeenText } from './useSeenText.ts'

/** From this width the last look stands beside the form (adoption.css). */
const BESIDE = '(min-width: 900px)'

type LookSeen = {
  /** For the list's heading. */
  ref: RefCallback<HTMLElement>
  isSeen: boolean
  reveal: () => void
}

/** On a narrow screen the last look is below the fold, and must still be passed. */
function useLookSeen(): LookSeen {
  const [isSeen, setSeen] = useState(() => matchMedia(BESIDE).matches)
  const heading = useRef<HTMLElement | null>(null)
  const ref = useCallback<RefCallback<HTMLElement>>((element) => {
    heading.current = element
    if (element === null) return undefined
    const observer = new IntersectionObserver(
      (entries) => entries.some(({ isIntersecting }) => isIntersecting) && setSeen(true),
      // High enough for the rows below it to show.
      { rootMargin: '0px 0px -45% 0px' },
    )
    observer.observe(element)
    return () => observer.disconnect()
  }, [])
  const reveal = (): void => {
    heading.current?.scrollIntoView()
    setSeen(true)
  }
  return { ref, isSeen, reveal }
}

export type TextLinks = Pick<
  ComponentProps<typeof LastLook>,
  'session' | 'editor' | 'onGo' | 'onPanel' | 'onNextYear'
>

type Props = TextLinks &
  Prefill & {
    /** Starts on a meeting that has been held. */
    isHeld?: boolean
    /** Opened in 会议模式, where the meeting is under way. */
    isInRoom?: boolean
    onAdopted: () => void
    onClose: () => void
  }

/** A vote in the app is decided when it closes. */
const decisionDate = ({ method, date, opensAt, closesAt }: MotionDraft): string =>
  (method === 'named' ? (closesAt || opensAt).slice(0, 10) : date) || today()

/** 提交表决: who meets and how it decides, beside the last look. Records a meeting, or freezes the text for a vote. */
export function SubmitDialog(props: Props) {
  const { members, earlier, reload, isHeld = false, isInRoom = false, onAdopted, onClose, ...links } = props
  const { session } = links
  const { plan, journal, facts, doc } = session
  const me = useMe()
  const words = useMessages(voteFormWords)
  const steps = useMessages(stageWords).step
  const sentences = useMessages(refusals)
  const lookTitle = useId()
  const connected = useSyncExternalStore(facts.subscribe, () => facts.get().connected)
  const blocker = useSyncExternalStore(journal.state.subscribe, () => freezeBlocker(journal.state.get()))
  const { draft, change, finish, cancel } = useMotionDraft(journal, { members, earlier, isHeld, isInRoom })
  const { name } = useMeetingNames(draft)
  const seen = useSeenText(doc)
  const { isUntitled } = seen
  const [found, setFound] = useState<LastLookFindings>({ hasTwoTotals: false, offers: 0 })
  const { data: audience } = useServerData('audience', () => call(accessApi.audience, { params: { plan } }))
  // Guests of other plans are not offered.
  const invited = new Set([
    ...(draft.voters ?? []),
    ...(audience ?? []).flatMap(({ id, via }) => (via ? id : [])),
  ])
  const people = members.filter(({ id, guest, listed }) => guest !== true || (!listed && invited.has(id)))
  const claims = members.filter(({ guest, listed }) => guest && listed)
  const { ref: lookHeading, isSeen: isLookSeen, reveal } = useLookSeen()

  const event = eventOfDraft(draft, members, { fingerprint: seen.fingerprint, meeting: name })
  const result = 'tally' in event ? previewResult(event.rule, event.eligible, event.tally) : undefined
  const voters = rollOf(draft, members).length
  const noVoters = members.length === 0 ? words.rosterOffline : words.rosterEmpty
  const rollProblem = voters === 0 ? noVoters : voters > event.eligible && words.tooMany
  const fault = quorumFault(event.rule, event.eligible)
  const quorumProblem = fault !== null && words.quorumFaults[fault]
  const refusal = blocker ?? (found.hasTwoTotals ? 'two-totals' : null)
  const problem = refusal
    ? sentences[refusal]
    : isUntitled
      ? words.untitled
      : connected && claims.length > 0
        ? words.unconfirmed
        : (draft.method === 'named' && rollProblem) || quorumProblem
  const run = async (): Promise<void> => {
    if (!seen.check()) return
    await finish(() => sendStep(me, session, event))
    if (result?.outcome === 'adopted') onAdopted()
    else onClose()
  }
  const fails = result && result.outcome !== 'adopted'
  const label =
    draft.method === 'held' ? (fails ? words.recordFailure : words.adopt) : words.open[draft.method]
  const disabled = problem !== false || result === null || seen.change === 'unseen'
  const footer = (
    <>
      {!disabled &&
        (result ? (
          <Consequence rule={event.rule} result={result} />
        ) : (
          <p className="hint">{words.freezes}</p>
        ))}
      {!disabled && found.offers > 0 && (
        <p className="small text-warn">{words.declinesOffers(found.offers)}</p>
      )}
      {problem && (
        <p className="small text-bad" role="alert">
          {problem}
        </p>
      )}
      {seen.change !== null && (
        <p className="warning-note row" role="alert">
          {words.textChanged}
          <Checkbox label={words.acceptChanges} checked={seen.change === 'accepted'} onChange={seen.accept} />
        </p>
      )}
    </>
  )
  const fields = { draft, members: people, onChange: change }
  return (
    <FormDialog
      help="voting"
      className="motion-dialog"
      title={steps.submit}
      footer={footer}
      action={isLookSeen ? { label, run, disabled } : { label: words.toLook, run: async () => reveal() }}
      onClose={() => {
        cancel()
        onClose()
      }}
    >
      {frontOf(doc).summary?.kind === 'year-end' && <p className="warning-note">{words.closesYear}</p>}
      {!connected && (
        <p className="warning-note">{me.movingTo === undefined ? words.offline : sentences.moving}</p>
      )}
      <div className="motion compact meeting-fields">
        <div>
          <MotionQuestions {...fields} />
          <RosterClaims claims={claims} reload={reload} />
          <RollNotes {...fields} reload={reload} />
        </div>
        <section className="motion-look" aria-labelledby={lookTitle}>
          <h3 ref={lookHeading} id={lookTitle}>
            {words.lastLook}
          </h3>
          <LastLook
            {...links}
            meeting={name}
            meetingDate={decisionDate(draft)}
            onEdited={seen.onEdited}
            onFound={setFound}
          />
        </section>
        <div>
          <MotionFolds {...fields} />
        </div>
      </div>
    </FormDialog>
  )
}
