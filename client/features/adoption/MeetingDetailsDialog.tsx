import { useSyncExternalStore } from 'react'
import { currentRound } from '#shared/record/adoption/rounds.ts'
import { MAX_VOTERS } from '#shared/record/adoption/rule.ts'
import { plannedMeetingDates } from '#shared/record/dates.ts'
import { meetingOf } from '#shared/record/meeting.ts'
import { ResponseError } from '../../api/errors.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { today } from '../../lib/dates.ts'
import { DateField } from '../../ui/DateField.tsx'
import { FormDialog } from '../../ui/Dialog.tsx'
import { NumberField } from '../../ui/Field.tsx'
import { useDraft } from '../../ui/useDraft.ts'
import {
  type DetailChanges,
  dateFaultOf,
  plannedDetails,
  rememberDetails,
  wordsOfDetails,
} from './details/changes.ts'
import { BodyField, MeetingDateField, MeetingNameField, PaperFields, QuorumField } from './details/fields.tsx'
import { useEarlierMeeting } from './details/useEarlierMeeting.ts'
import { usePaperLang } from './details/usePaperLang.ts'
import { detailWords } from './messages/details.ts'
import { voteFormWords } from './messages/voteForm.ts'
import type { PlanProps } from './steps.ts'
import './adoption.css'

/** The meeting's details, for its papers. What a round has fixed cannot be changed here. */
export default function MeetingDetailsDialog({ session, onClose }: PlanProps & { onClose: () => void }) {
  const { journal } = session
  const words = useMessages(detailWords)
  const common = useMessages(commonWords)
  const { counts } = useMessages(voteFormWords)
  const state = useSyncExternalStore(journal.state.subscribe, journal.state.get)
  const kept = useDraft<DetailChanges>(journal, {
    name: 'meeting details',
    label: words.title,
    initial: {},
    words: wordsOfDetails,
    basis: () => [state.meeting, state.rounds.length],
  })
  const edits = kept.value
  const close = kept.closing(onClose)
  const round = currentRound(state.rounds)
  const earlier = useEarlierMeeting(round === null)
  const lang = usePaperLang()
  const props = {
    details: { ...(round === null ? plannedDetails(state, earlier, lang) : meetingOf(state)), ...edits },
    onChange: (changes: DetailChanges) => kept.set({ ...edits, ...changes }),
  }
  const run = async (): Promise<void> => {
    const wanted = round === null ? props.details : edits
    const fault = dateFaultOf(journal, wanted)
    if (fault !== null) throw new ResponseError(fault)
    rememberDetails(journal, wanted)
    close()
  }
  return (
    <FormDialog help="papers" title={words.title} action={{ label: common.save, run }} onClose={close}>
      <div className="compact meeting-fields">
        <p className="soft">{round === null ? words.typedOnce : words.fixed}</p>
        {round === null && <BodyField {...props} />}
        <MeetingNameField {...props} disabled={round !== null} />
        <div className="columns meeting-pairs">
          <MeetingDateField {...props} disabled={Boolean(round?.end ?? round?.tally)} />
          <NumberField
            label={counts.eligible}
            min={1}
            max={MAX_VOTERS}
            disabled={round !== null}
            value={props.details.eligible ?? NaN}
            onChange={(count) => props.onChange({ eligible: Number.isNaN(count) ? null : count })}
          />
        </div>
        {round === null && <QuorumField {...props} />}
        <DateField
          label={words.noticeDate}
          limits={plannedMeetingDates(today())}
          stored={state.meeting.noticeDate ?? undefined}
          value={props.details.noticeDate ?? ''}
          onChange={(date) => props.onChange({ noticeDate: date || null })}
        />
        <PaperFields {...props} />
      </div>
    </FormDialog>
  )
}
